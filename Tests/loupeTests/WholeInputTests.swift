import Testing

/// Scripts, imports and pipe requests neither skip nor rewrite their input.
@Suite struct WholeInputTests {
  @Test(arguments: [
    ("c = db.a.find();", "1,2,3"),
    ("c = db.a.find();\nc.sort({_id: -1});\nc.limit(2);", "3,2"),
    ("c = db.a.aggregate([]);\nc.next();\nc;", "2,3"),
    ("o = {};\no.c = db.a.find().batchSize(1);\nc = o.c;", "1,2,3"),
    ("n = 0;\nc = db.a.find().map(d => ++n);\nc.map(v => ({_id: v * 2}));", "2,4,6"),
  ])
  func `printing leaves a cursor's documents to the script`(lines: String, ids: String) throws {
    let script = """
      db.a.insertMany([{_id: 1}, {_id: 2}, {_id: 3}]);
      \(lines)
      print('ids=' + c.toArray().map(d => d._id).join());
      """
    let output = try ScratchHome(["a.js": script]).run(["run", "a.js"]).output
    #expect(output.hasSuffix("ids=\(ids)\n"), "\(output)")
  }

  @Test(arguments: ["", "key=at", "key=none"])
  func `imported JSON messages keep their text`(option: String) throws {
    let messages = """
      {"id": 1,  "at": "2025-03-01T09:00:00Z", "n": "007"}
      {"at":"2025-03-01T10:00:00Z","id":2,"n":1.50,"coupon":null}

      """
    let home = try ScratchHome(["e.jsonl": messages])
    let load = "\\import e.jsonl \(option)"
    let report = try home.run(lines: [load, "\\copy e to out.txt"], ["--family", "stream"])
    #expect(home.text(of: "out.txt") == messages)
    #expect(report.contains("is the key") == (option != "key=none"))
    let bodies = try home.run(lines: [load, "peek e"], ["--family", "queue"])
    #expect(bodies.contains("2025-03-01T09:00:00Z"))
  }

  @Test(arguments: [
    ("sql", #"\\sample shop"#, false), ("sql", #"SELECT 1;\n\\dt\nSELECT 2;"#, false),
    ("sql", #"SELECT 1 \\gset"#, false), ("sql", #"SELECT '\\'; -- C:\\a"#, true),
    ("cypher", "/* RETURN 1;", false), ("search", #"/*\nGET /"#, false),
    ("cypher", #"/* \\ */"#, true), ("search", "# a", true),
  ])
  func `the pipe refuses text that it would skip`(family: String, text: String, isOK: Bool) throws {
    let home = try ScratchHome(["in": #"{"family": "\#(family)", "text": "\#(text)"}"#])
    let output = try home.run(shell: "loupe pipe < in").output
    #expect(output.contains("\"ok\":\(isOK)"), "\(output)")
  }
}
