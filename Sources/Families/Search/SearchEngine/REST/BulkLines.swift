import EngineAPI

/// Parses a bulk request, in which an action line is followed by a document line.
///
///     {"index": {"_index": "products", "_id": "1"}}
///     {"name": "red shoes"}
struct BulkLines {
  struct Action {
    var name: String
    var index: String
    var id: String?
    var type: String?
    var options: WriteOptions
    var content = Content.deletion
  }

  enum Content {
    /// The byte range of the document's source.
    case document(Range<Int>)
    indirect case update(UpdateRequest)
    case deletion
  }

  private let text: [UInt8]
  private var position = 0

  init(_ text: [UInt8]) { self.text = text }

  /// The next line, without its line break; nil at the end.
  private mutating func next() -> Range<Int>? {
    guard position < text.count else { return nil }
    let start = position
    let end = text.withUnsafeBytes { ByteSearch.firstIndex(of: 0x0A, in: $0, from: start) }
    position = (end ?? text.count) + 1
    return start..<(end ?? text.count)
  }

  private func isBlank(_ line: Range<Int>) -> Bool {
    for index in line where !ASCII.isSpace(text[index]) { return false }
    return true
  }

  /// Fast path that extracts the ID from the common `{"index": {"_id": "1"}}` without a full parse.
  private func simpleActionID(_ line: Range<Int>) -> String? {
    text.withUnsafeBufferPointer { text in
      var position = line.lowerBound
      func skip(_ sign: Unicode.Scalar) -> Bool {
        while position < line.upperBound, text[position] == 0x20 { position += 1 }
        guard position < line.upperBound, text[position] == UInt8(ascii: sign) else { return false }
        position += 1
        return true
      }
      /// Scans an ASCII string that has no escapes.
      func word() -> Range<Int>? {
        guard skip("\"") else { return nil }
        let start = position
        while position < line.upperBound, text[position] != UInt8(ascii: "\"") {
          guard text[position] >= 0x20, text[position] < 0x80, text[position] != UInt8(ascii: "\\")
          else {
            return nil
          }
          position += 1
        }
        position += 1
        return position <= line.upperBound ? start..<position - 1 : nil
      }
      guard skip("{"), let name = word(), text[name].elementsEqual("index".utf8), skip(":"),
        skip("{"), let key = word(), text[key].elementsEqual("_id".utf8), skip(":"),
        let id = word(), skip("}"), skip("}"), position == line.upperBound
      else { return nil }
      return String(decoding: text[id], as: UTF8.self)
    }
  }

  /// Reads and checks all actions, so that a malformed request has no effect.
  /// - Parameters:
  ///   - defaults: an index action with the options of the URL.
  ///   - source: the URL's `_source` filter for updates.
  mutating func actions(_ defaults: Action, source: JSON?) throws(SearchError) -> [Action] {
    var actions: [Action] = []
    var types: [String: String] = [:]
    // The number of non-blank lines so far.
    var number = 0
    while let line = next() {
      if isBlank(line) { continue }
      number += 1
      var (action, filter) = (defaults, source)
      action.id = simpleActionID(line)
      if action.id == nil { try read(line, number, into: &action, &filter) }
      if action.name != "delete" {
        guard let range = next() else {
          throw .validation(
            "no source for line [\(number)]; the bulk request must be terminated by "
              + "a newline [\\n]")
        }
        number += 1
        action.content = .document(range)
        if action.name == "update" {
          let body = try Self.parsed(Array(text[range]), line: number)
          var update = try UpdateRequest(body, &action.options, source: filter)
          update.isInBulk = true
          action.content = .update(update)
        }
      }
      guard !action.index.isEmpty else { throw .validation("index is missing") }
      if action.id?.isEmpty != false, action.name == "update" || action.name == "delete" {
        throw .validation("id is missing")
      }
      try action.options.validate(id: action.id)
      if let type = action.type, type != "_doc",
        types.updateValue(type, forKey: action.index) ?? type != type
      {
        throw .unsupported("more than one mapping type in the index [\(action.index)]")
      }
      actions.append(action)
    }
    return actions
  }

  private func read(
    _ line: Range<Int>, _ number: Int, into action: inout Action, _ source: inout JSON?
  ) throws(SearchError) {
    func malformed(_ expected: String, _ found: String) -> SearchError {
      .illegalArgument(
        "Malformed action/metadata line [\(number)], expected \(expected) but found [\(found)]")
    }
    let json = (try? ConsoleText.parse(Array(text[line])).json) ?? ""
    guard json.isObject else { throw malformed("START_OBJECT or END_OBJECT", json.tokenName) }
    guard let member = json.members.first else { throw malformed("FIELD_NAME", "END_OBJECT") }
    guard ["index", "create", "update", "delete"].contains(member.name) else {
      throw malformed("field [create], [delete], [index] or [update]", member.name)
    }
    guard member.value.isObject else {
      throw malformed("START_OBJECT or END_OBJECT", member.value.tokenName)
    }
    guard json.members.count == 1 else { throw malformed("END_OBJECT", "FIELD_NAME") }
    action.name = member.name
    if member.name != "update" { action.options.operation = member.name }
    let owner = Options.Owner.custom(member.name, type: "illegal_argument_exception") {
      "Action/metadata line [\(number)] contains an unknown parameter [\($0.name)]"
    }
    try Options.read(member.value, of: owner) { (options) throws(SearchError) in
      action.index = try options.text("_index") ?? action.index
      action.id = try options.text("_id")
      action.type = try options.text("_type")
      if member.name == "index" { try action.options.readOperation(options) }
      try action.options.readDestination(options)
      try action.options.readConditions(options)
      try UpdateRequest.acceptRetries(options, action.options)
      source = options.json("_source") ?? source
    }
    if action.options.operation == "create" { action.name = "create" }
  }

  /// One operation from an imported file, read from one or two lines.
  enum Item {
    /// - Parameters:
    ///   - isNew: whether the write fails if the ID exists.
    ///   - text: the document as the file has it, unless the file has more around it.
    case document(id: String?, JSON, isNew: Bool = false, text: [UInt8]? = nil)
    case deletion(id: String)
    /// An update with a partial document or a script.
    case update(id: String, JSON)
  }

  /// Parses a file in any supported format: `_bulk` lines, one document per line, exported hits, or
  /// one array.
  mutating func items() throws(SearchError) -> [Item] {
    if text.first(where: { !ASCII.isSpace($0) }) == UInt8(ascii: "[") {
      return try Self.parsed(text, line: 1).list.map(Self.document)
    }
    var items: [Item] = []
    var number = 0
    while let line = next() {
      number += 1
      if isBlank(line) { continue }
      let json = try Self.parsed(Array(text[line]), line: number)
      guard let action = Self.action(json) else {
        items.append(Self.document(json))
        continue
      }
      if let option = action.value.members.first(where: { Self.bulkOptions.contains($0.name) }) {
        throw .illegalArgument("line \(number) has the option [\(option.name)], which needs _bulk")
      }
      let id = action.value["_id"]?.text
      if action.name == "delete", let id {
        items.append(.deletion(id: id))
        continue
      }
      guard let source = next() else {
        throw .parsing("line \(number) has the action [\(action.name)], but no document follows it")
      }
      number += 1
      let (body, bytes) = try Self.parsedWithText(Array(text[source]), line: number)
      if action.name == "update", let id {
        items.append(.update(id: id, body))
      } else {
        items.append(.document(id: id, body, isNew: action.name == "create", text: bytes))
      }
    }
    return items
  }

  /// The keys of an action that only `_bulk` supports.
  private static let bulkOptions: Set<String> = [
    "routing", "pipeline", "version_type", "if_seq_no", "if_primary_term", "retry_on_conflict",
    "require_alias", "dynamic_templates",
  ]

  /// Recognizes an action line such as `{"index": {"_id": "1"}}`, but not a similar-looking
  /// document.
  static func action(_ json: JSON) -> JSON.Member? {
    guard let action = json.members.first, json.members.count == 1, action.value.isObject,
      action.value.members.allSatisfy({ $0.name.hasPrefix("_") || bulkOptions.contains($0.name) })
    else { return nil }
    switch action.name {
    case "index", "create": return action
    case "update", "delete": return action.value["_id"] == nil ? nil : action
    default: return nil
    }
  }

  private static func parsed(_ text: [UInt8], line: Int) throws(SearchError) -> JSON {
    try parsedWithText(text, line: line).json
  }

  private static func parsedWithText(_ text: [UInt8], line: Int) throws(SearchError)
    -> (json: JSON, bytes: [UInt8])
  {
    do throws(JSON.SyntaxError) { return try ConsoleText.parse(text) } catch {
      throw .parsing("line \(line) is not valid JSON: \(error.message)")
    }
  }

  private static func document(_ json: JSON) -> Item {
    if let source = json["_source"], source.isObject {
      return .document(id: json["_id"]?.text, source)
    }
    // `\export` and mongoexport write the ID as a member.
    guard let id = json["_id"] else { return .document(id: nil, json) }
    let text = id == .null ? nil : (id["$oid"] ?? id).text ?? id.serialized()
    return .document(id: text, .object(json.members.filter { $0.name != "_id" }), isNew: true)
  }
}
