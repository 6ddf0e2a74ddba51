import DataFormats
import EngineAPI

/// Processors that set, move and remove fields.
extension Processor {
  static let fieldFactories: [String: Factory] = [
    "set": set, "append": append, "remove": remove, "rename": rename, "convert": convert,
    "foreach": forEach, "pipeline": pipeline, "drop": drop, "fail": fail, "script": script,
    "sort": sort, "join": join, "dot_expander": expandDots,
  ]

  private static func set(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let source = try options.text("copy_from")
    guard let value = source == nil ? options.nullable("value") : .some(.null) else {
      throw options.owner.missing("value")
    }
    let overrides = try options.flag("override") ?? true
    let ignoresEmpty = try options.flag("ignore_empty_value") ?? false
    let escapes = try escapesValues(options)
    return { (document, _) throws(SearchError) in
      let path = try document.rendered(field)
      if !overrides, let old = try? document.value(at: path), old != .null { return }
      let new: JSON
      if let source {
        new = try document.value(at: source)
      } else {
        new = try document.rendered(value, escapes: escapes)
      }
      if ignoresEmpty, new == .null || new.stringValue == "" { return }
      try document.set(path, new)
    }
  }

  /// Whether `media_type` requires templates to escape values.
  private static func escapesValues(_ options: Options) throws(SearchError) -> Bool {
    let type = try options.text("media_type")
    if type != "text/plain", type != "application/json" { try options.unsupported("media_type") }
    return type != "text/plain"
  }

  private static func append(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let value = try options.required("value")
    let allowsDuplicates = try options.flag("allow_duplicates") ?? true
    let escapes = try escapesValues(options)
    return { (document, _) throws(SearchError) in
      let added = try document.rendered(value, escapes: escapes).list
      try document.change(document.rendered(field)) { old in
        var all: [JSON] = old.map { $0 == .null ? [$0] : $0.list } ?? []
        let count = all.count
        for value in added where allowsDuplicates || !all.contains(value) { all.append(value) }
        if let old, !allowsDuplicates, all.count == count { return old }
        return .array(all)
      }
    }
  }

  private static func remove(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let kept = try options.texts("keep")
    let fields = kept == nil ? try options.requiredTexts("field") : []
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    return { (document, _) throws(SearchError) in
      if let kept { document.keep(kept) }
      for field in fields {
        let path = try document.rendered(field)
        if ignoresMissing, !document.has(path) { continue }
        try document.remove(path)
      }
    }
  }

  private static func rename(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let (field, target) = (
      try options.requiredText("field"), try options.requiredText("target_field")
    )
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    let overrides = try options.flag("override") ?? false
    return { (document, _) throws(SearchError) in
      let (path, new) = (try document.rendered(field), try document.rendered(target))
      guard document.has(path) else {
        if ignoresMissing { return }
        throw .illegalArgument("field [\(path)] doesn't exist")
      }
      guard overrides || !document.has(new) else {
        throw .illegalArgument("field [\(new)] already exists")
      }
      let value = try document.value(at: path)
      try document.atomically { (document) throws(SearchError) in
        try document.remove(path)
        try document.set(new, value)
      }
    }
  }

  private static func convert(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let type = try options.requiredText("type")
    let target = try options.text("target_field") ?? field
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    guard
      ["integer", "long", "float", "double", "boolean", "string", "ip", "auto"].contains(type)
    else {
      throw options.invalidValue("type", "type [\(type)] not supported, cannot convert field.")
    }
    return { (document, _) throws(SearchError) in
      guard let value = try? document.value(at: field), value != .null else {
        if ignoresMissing { return }
        _ = try document.value(at: field)
        throw .illegalArgument("Field [\(field)] is null, cannot be converted to type [\(type)]")
      }
      if case .array(let values) = value {
        try document.set(
          target,
          .array(
            try values.map { (value) throws(SearchError) in try Self.converted(value, type) }))
      } else {
        try document.set(target, try Self.converted(value, type))
      }
    }
  }

  private static func converted(_ value: JSON, _ type: String) throws(SearchError) -> JSON {
    let text = value.text ?? value.javaText
    let refusal = SearchError.illegalArgument(
      "unable to convert [\(text)] to \(type)",
      cause: SearchError("number_format_exception", "For input string: \"\(text)\""))
    switch type {
    case "integer", "long":
      let digits = text.drop { $0 != "x" }.dropFirst()
      let isHex = (text.hasPrefix("0x") || text.hasPrefix("-0x")) && digits.allSatisfy(\.isHexDigit)
      let sign = text.hasPrefix("-") ? "-" : ""
      guard let number = isHex ? Int64(sign + digits, radix: 16) : Int64(text),
        type == "long" || Int32(exactly: number) != nil
      else { throw refusal }
      return .int(number)
    case "float", "double":
      guard let number = Double(text), number.isFinite else { throw refusal }
      return try ScriptValue.double(number).cast(to: type).json()
    case "boolean":
      switch text.lowercased() {
      case "true": return true
      case "false": return false
      default: throw .illegalArgument("[\(text)] is not a boolean value, cannot convert to boolean")
      }
    case "ip":
      guard IPAddress.bytes(of: text) != nil else {
        throw .illegalArgument("'\(text)' is not an IP string literal.")
      }
      return .string(text)
    case "auto":
      guard value.stringValue != nil else { return value }
      if let number = text.hasPrefix("0x") ? Int64(text.dropFirst(2), radix: 16) : Int64(text) {
        return .int(number)
      }
      if let number = Float(text), number.isFinite { return .float(number) }
      return ["true", "false"].contains(text.lowercased())
        ? .bool(text.lowercased() == "true") : value
    default:
      if case .number = value, case .double(let number) = ScriptValue(value) {
        return .string(JavaNumber.text(number))
      }
      return .string(text)
    }
  }

  private static func forEach(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let inner = try Processor.read([try options.required("processor")], budget)
    guard inner.count == 1 else {
      throw options.invalidValue("processor", "Must specify exactly one processor type")
    }
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    return { (document, pipelines) throws(SearchError) in
      if ignoresMissing, !document.has(field) { return }
      let value = try document.value(at: field)
      if ignoresMissing, value == .null { return }
      guard case .array(let values) = value else {
        throw .illegalArgument(
          "field [\(field)] of type [\(value.javaType)] cannot be cast to [java.util.List]")
      }
      var results: [JSON] = []
      // An enclosing `foreach` has its own current element.
      let outer = try? document.value(at: "_ingest._value")
      for value in values {
        defer { try? document.change("_ingest._value") { _ in outer } }
        try document.set("_ingest._value", value)
        try pipelines.run(inner, &document)
        results.append((try? document.value(at: "_ingest._value")) ?? .null)
      }
      try document.set(field, .array(results))
    }
  }

  private static func pipeline(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let name = try options.requiredText("name")
    let ignoresMissing = try options.flag("ignore_missing_pipeline") ?? false
    return { (document, pipelines) throws(SearchError) in
      let name = try document.rendered(name)
      if ignoresMissing, !pipelines.has(name) { return }
      try pipelines.run([name], &document)
    }
  }

  private static func drop(_ options: Options, _ budget: StatementBudget) -> Action {
    { document, _ in document.isDropped = true }
  }

  private static func fail(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let message = try options.requiredText("message")
    return { (document, _) throws(SearchError) in
      throw SearchError(
        "fail_processor_exception", try document.rendered(message), status: 500)
    }
  }

  private static func script(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let parts = ["source", "inline", "id", "params", "lang"].compactMap { name in
      options.json(name).map { JSON.Member(name, $0) }
    }
    let json = JSON.object(parts)
    // An inline script is compiled now; a stored script is looked up at run time.
    let known = json["id"] == nil ? try Script(json, budget) : nil
    return { (document, pipelines) throws(SearchError) in
      let context = document.context
      let script: Script
      if let known { script = known } else { script = try pipelines.call.context.script(json) }
      try script.run(["ctx": .map(context)])
      try document.read(context)
    }
  }

  private static func sort(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let target = try options.text("target_field") ?? field
    let isDescending = try options.choice("order", ["asc", "desc"]) == "desc"
    return { (document, _) throws(SearchError) in
      let value = try document.value(at: field)
      guard case .array(let values) = value else {
        throw .illegalArgument(
          "field [\(field)] of type [\(value.javaType)] cannot be cast to [java.util.List]")
      }
      let keys = values.map { ScriptValue($0) }
      guard keys.dropFirst().allSatisfy({ ScriptValue.compare(keys[0], $0) != nil }) else {
        throw SearchError("class_cast_exception", "the values of [\(field)] cannot be compared")
      }
      let sorted = zip(keys, values).sorted { (ScriptValue.compare($0.0, $1.0) ?? 0) < 0 }.map(\.1)
      try document.set(target, .array(isDescending ? sorted.reversed() : sorted))
    }
  }

  private static func join(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let separator = try options.requiredText("separator")
    let target = try options.text("target_field") ?? field
    return { (document, _) throws(SearchError) in
      let value = try document.value(at: field)
      guard case .array(let values) = value else {
        throw .illegalArgument(
          "field [\(field)] of type [\(value.javaType)] cannot be cast to [java.util.List]")
      }
      try document.set(
        target, .string(values.map { ScriptValue($0).text }.joined(separator: separator)))
    }
  }

  private static func expandDots(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let path = try options.text("path").map { $0 + "." } ?? ""
    let overrides = try options.flag("override") ?? false
    guard field.contains(".") || field == "*" else {
      throw options.invalidValue("field", "field does not contain a dot and is not a wildcard")
    }
    return { (document, _) throws(SearchError) in
      let owner = path.isEmpty ? document.source : try document.value(at: String(path.dropLast()))
      for member in owner.members
      where field == "*" ? member.name.contains(".") : member.name == field {
        try document.atomically { (document) throws(SearchError) in
          if path.isEmpty {
            document.removeLiteralKey(member.name)
          } else {
            try document.change(String(path.dropLast())) { $0?.without(member.name) }
          }
          try document.change(path + member.name) { old in
            guard let old, !overrides else { return member.value }
            return .array(old.list + member.value.list)
          }
        }
      }
    }
  }
}
