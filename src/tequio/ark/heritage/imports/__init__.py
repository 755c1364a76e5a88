"""Reading an ark that anybody may have written."""
