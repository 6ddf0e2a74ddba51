import Testing

/// Results of ingest processors, checked against OpenSearch.
@Suite struct ProcessorResultTests {
  private static let cases: [(processor: String, value: String, expected: String)] = [
    (#""set": {"field": "x", "value": "{{a}}"}"#, #"["p", [1]]"#, #"{0=p, 1=[1]}"#),
    (#""urldecode": {"field": "a"}"#, #""5%""#, #"Incomplete trailing"#),
    (#""urldecode": {"field": "a"}"#, #""%zz""#, #"Illegal hex"#),
    (#""convert": {"field": "a", "type": "integer"}"#, #""-0x1f""#, #":-31"#),
    (
      #""script": {"source": "ctx.x = ctx.a.splitOnToken('-') instanceof String[]"}"#, #""p""#,
      #""x":true"#
    ),
    (#""lowercase": {"field": "a", "target_field": "x"}"#, #"[]"#, #""x":[]"#),
    (#""set": {"field": "x", "value": "{{a}}"}"#, #"10000000000.0"#, #""x":"1.0E10""#),
    (#""join": {"field": "a", "separator": ","}"#, #"[10000000000.0, 1]"#, #""1.0E10,1""#),
    (#""json": {"field": "a", "add_to_root": true}"#, #""{\"b.c\":1,\"b\":2}""#, #""b.c":1,"b":2"#),
    (#""json": {"field": "a", "target_field": "x"}"#, #"5"#, #""x":5"#),
    (
      #""kv": {"field": "a", "field_split": " ", "value_split": "=", "strip_brackets": true}"#,
      #""x=(f(1)) ""#, #""x":"f(1)""#
    ),
    (
      #""csv": {"field": "a", "target_fields": ["x", "y"]}"#, #""5\" disk,b""#,
      #"Illegal character"#
    ),
    (#""csv": {"field": "a", "target_fields": ["x", "y"]}"#, #""\"a,b""#, #"Unmatched quote"#),
    (
      #""csv": {"field": "a", "target_fields": ["x", "y"], "trim": true}"#, #"" \" a \" , b""#,
      #""x":" a ","y":"b""#
    ),
    (#""dissect": {"field": "a", "pattern": "%{&k} %{*k}"}"#, #""v n""#, #""n":"v""#),
    (#""dissect": {"field": "a", "pattern": "%{x}\n%{x}"}"#, #""v\r\nn""#, #""x":"n""#),
    (#""date": {"field": "a", "formats": ["MMM dd"]}"#, #""Mar 05""#, #"2024-03-05T"#),
    (#""bytes": {"field": "a"}"#, #""1k""#, #"1024"#),
    (#""grok": {"field": "a", "patterns": ["%{WORD:x} %{WORD:x}"]}"#, #""v n""#, #""x":"v""#),
  ]

  @Test func `processors produce the expected fields`() throws {
    let client = try SearchTestClient()
    for (processor, value, expected) in Self.cases {
      let response = client.send(
        #"POST /_ingest/pipeline/_simulate {"pipeline": {"processors": [{\#(processor)}]}, "#
          + #""docs": [{"_source": {"a": \#(value)}}]}"#)
      #expect(response.contains(expected), "\(processor): \(response)")
    }
  }
}
