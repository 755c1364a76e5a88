"""The privacy notice of each place: drafted from the register of personal data, whole and short, in dated versions."""
