<?xml version="1.0" encoding="UTF-8"?>
{% load i18n %}<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
<ShortName>{{ site_title|default:"Tequio"|truncatechars:16 }}</ShortName>
<LongName>{{ site_title|default:"Tequio"|truncatechars:48 }}</LongName>
<Description>{% translate "Plans, commitments, milestones and evidence" %}</Description>
<Url type="text/html" template="{{ url }}?q={searchTerms}&amp;page={startPage?}"/>
<Url type="application/json" template="{{ json_url }}?q={searchTerms}&amp;page={startPage?}"/>
<Url type="application/opensearchdescription+xml" rel="self" template="{{ own_url }}"/>
<Query role="example" searchTerms="{{ example }}"/>
<Language>{{ language }}</Language>
<InputEncoding>UTF-8</InputEncoding>
<OutputEncoding>UTF-8</OutputEncoding>
</OpenSearchDescription>
