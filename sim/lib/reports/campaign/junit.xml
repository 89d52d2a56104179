<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="paxsim campaign {{title}}" tests="{{tests}}" failures="{{failures}}" errors="0" {{!
  }}skipped="{{skipped}}"{{#time}} time="{{time}}"{{/time}}>
  <testsuite name="paxsim campaign {{title}}" tests="{{tests}}" failures="{{failures}}" errors="0" {{!
    }}skipped="{{skipped}}"{{#time}} time="{{time}}"{{/time}}>
{{#has_commit}}
    <properties><property name="commit" value="{{commit}}"/></properties>
{{/has_commit}}
{{#cases}}
    <testcase classname="paxsim" name="{{name}}"{{#time}} time="{{time}}"{{/time}}{{#passed}}/>{{/passed}}{{^passed}}>
      {{^failed}}<skipped message="{{message}}"/>{{/failed}}{{!
      }}{{#failed}}<failure type="{{type}}" message="{{message}}">{{#text}}{{line}}{{{newline}}}{{/text}}</failure>{{/failed}}
    </testcase>{{/passed}}
{{/cases}}
  </testsuite>
</testsuites>
