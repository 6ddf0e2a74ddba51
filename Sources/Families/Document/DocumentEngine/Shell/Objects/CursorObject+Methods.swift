import EngineAPI
import JavaScript

extension CursorObject {
  static func this(_ call: Invocation) throws(ScriptError) -> CursorObject {
    try call.receiver(CursorObject.self, "a cursor")
  }

  /// Builds a method that sets a query option and returns the cursor for chaining.
  private static func option(_ name: String) -> NativeFunction {
    { call throws(ScriptError) in
      let cursor = try this(call)
      try cursor.set(name, try cursor.shell.bson(call[0]))
      return call.this
    }
  }

  /// Builds a chainable method for a Boolean option, which is true if there is no argument.
  private static func flag(_ name: String) -> NativeFunction {
    { call throws(ScriptError) in
      try this(call).set(name, .bool(call.count == 0 || call[0].isTruthy))
      return call.this
    }
  }

  private static func unsupportedMethod(_ method: String) -> NativeFunction {
    { call throws(ScriptError) in
      throw call.realm.unsupported(
        "\(method)() is not supported: use tailable() or noCursorTimeout()")
    }
  }

  /// Results are always formatted, and a script never waits for new documents.
  private static var ignored: NativeFunction { { call in call.this } }

  static var methods: KeyValuePairs<String, NativeFunction> {
    [
      "sort": { call throws(ScriptError) in
        let cursor = try this(call)
        guard case .object(let object) = call[0] else {
          if call[0].isNullish { return call.this }
          throw cursor.shell.invalidInputError(
            "Invalid sort format: \(try call.realm.text(of: call[0]))")
        }
        try cursor.set("sort", .document(try cursor.shell.document(object)))
        return call.this
      },
      "limit": { call throws(ScriptError) in
        let cursor = try this(call)
        let count = try call.realm.number(of: call[0])
        try cursor.set("limit", Shell.number(count.magnitude))
        if count < 0 { try cursor.set("singleBatch", true) }
        return call.this
      },
      "skip": option("skip"), "hint": option("hint"),
      "batchSize": { call throws(ScriptError) in
        let cursor = try this(call)
        let size = try cursor.shell.bson(call[0])
        try cursor.set(
          cursor.isFind ? "batchSize" : "cursor", cursor.isFind ? size : ["batchSize": size])
        return call.this
      },
      "readConcern": { call throws(ScriptError) in
        let cursor = try this(call)
        try cursor.set("readConcern", ["level": try cursor.shell.bson(call[0])])
        return call.this
      },
      "projection": option("projection"), "project": option("projection"),
      "collation": option("collation"), "comment": option("comment"),
      "maxTimeMS": option("maxTimeMS"), "min": option("min"), "max": option("max"),
      "allowDiskUse": flag("allowDiskUse"), "returnKey": flag("returnKey"),
      "showRecordId": flag("showRecordId"),
      "tailable": { call throws(ScriptError) in
        let cursor = try this(call)
        try cursor.shell.read(call[0].object == nil ? .undefined : call[0], of: "tailable") {
          (options) throws(EngineError) in try options.ignoreHint("awaitData", .flag)
        }
        return try flag("tailable")(call)
      },
      "noCursorTimeout": flag("noCursorTimeout"),
      "allowPartialResults": flag("allowPartialResults"),
      "readPref": { call throws(ScriptError) in
        let cursor = try this(call)
        try cursor.set("$readPreference", try cursor.shell.readPreference(call))
        return call.this
      },
      "pretty": ignored, "maxAwaitTimeMS": ignored,
      "addOption": unsupportedMethod("addOption"),
      "addCursorFlag": unsupportedMethod("addCursorFlag"),
      "toArray": { call throws(ScriptError) in
        let cursor = try this(call)
        var values: [ScriptValue] = []
        while let next = try cursor.next() { values.append(next) }
        return .object(try call.realm.array(values))
      },
      "forEach": { call throws(ScriptError) in
        let cursor = try this(call)
        while let next = try cursor.next() {
          let result = try call.realm.call(call[0], this: .undefined, [next])
          if case .boolean(false) = try call.realm.settled(result) { break }
        }
        return .undefined
      },
      "map": { call throws(ScriptError) in
        try this(call).addTransform(call[0])
        return call.this
      },
      "next": { call throws(ScriptError) in
        let cursor = try this(call)
        return try cursor.next() ?? .null
      },
      "tryNext": { call throws(ScriptError) in try this(call).next() ?? .null },
      "getResumeToken": { call throws(ScriptError) in
        let cursor = try this(call)
        guard let token = cursor.resumeToken else { return .null }
        return .object(try cursor.shell.script(token))
      },
      "hasNext": { call throws(ScriptError) in .boolean(try this(call).hasNext()) },
      "count": { call throws(ScriptError) in try count(call, isLimited: false) },
      "size": { call throws(ScriptError) in try count(call, isLimited: true) },
      "itcount": { call throws(ScriptError) in
        let cursor = try this(call)
        var count = 0.0
        while try cursor.nextDocument() != nil { count += 1 }
        return .number(count)
      },
      "explain": { call throws(ScriptError) in
        let cursor = try this(call)
        let verbosity = try cursor.shell.verbosity(call[0])
        return .object(
          try cursor.shell.script(
            try cursor.database.run([
              "explain": .document(cursor.command), "verbosity": .string(verbosity),
            ])))
      },
      "exportFile": { call throws(ScriptError) in
        let name = try call.realm.text(of: call[0])
        return try this(call).exporting(FileFormat(rawValue: name) ?? .jsonl)
      },
      "objsLeftInBatch": { call throws(ScriptError) in .number(Double(try this(call).bufferedCount))
      },
      "isClosed": { call throws(ScriptError) in .boolean(try this(call).isClosed) },
      "isExhausted": { call throws(ScriptError) in .boolean(try this(call).isExhausted) },
      "close": { call throws(ScriptError) in
        try this(call).close()
        return .undefined
      },
    ]
  }

  /// `count()` ignores `skip` and `limit`; `size()` applies them.
  private static func count(_ call: Invocation, isLimited: Bool) throws(ScriptError) -> ScriptValue
  {
    let cursor = try this(call)
    guard cursor.isFind else { throw call.realm.typeError("this cursor has no count()") }
    var command: BSONDocument = [
      "count": cursor.command["find"] ?? .null, "query": cursor.command["filter"] ?? [:],
    ]
    let options = ["hint", "collation", "maxTimeMS", "readConcern", "$readPreference"]
    for name in options + (isLimited ? ["skip", "limit"] : []) {
      if let value = cursor.command[name] { command.append(name, value) }
    }
    return .number(try cursor.database.run(command)["n"]?.double ?? 0)
  }
}
