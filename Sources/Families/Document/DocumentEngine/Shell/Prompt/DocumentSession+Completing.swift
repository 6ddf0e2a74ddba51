import EngineAPI
import JavaScript

/// Tab completion for databases, collections, methods, operators and field names.
extension DocumentSession {
  /// The number of documents sampled for field names.
  private static let sampleCount = 50

  func completions(in text: String, at offset: Int) -> CompletionList {
    let before = Array(text.utf8.prefix(offset))
    var start = before.count
    while start > 0, ASCII.isWord(before[start - 1]) || before[start - 1] == UInt8(ascii: "$") {
      start -= 1
    }
    let typed = String(decoding: before[start...], as: UTF8.self)
    let head = String(decoding: before[..<start], as: UTF8.self)
    // Finding candidates runs commands, which a paused statement may not allow.
    let found = engine.pausedCommands.isEmpty ? candidates(after: head, typed) : []
    let candidates = found.filter {
      $0.text.hasPrefix(typed) && $0.text != typed
    }
    return CompletionList(
      replaced: start..<offset, candidates: candidates.sorted { $0.text < $1.text })
  }

  private func candidates(after head: String, _ typed: String) -> [CompletionList.Candidate] {
    let words = head.split(separator: " ").map(String.init)
    if words == ["use"] { return names((try? shell.databaseSizes().map(\.name)) ?? []) }
    if words == ["show"] { return names(["dbs", "collections", "users", "roles", "profile"]) }
    if head.last == "." { return members(of: ChainReader(String(head.dropLast()), self).type) }
    if let collection = enclosingCollection(head), isAtKey(head) {
      return typed.hasPrefix("$")
        ? operators(in: head) : fields(of: collection) + operators(in: head)
    }
    if head.allSatisfy(\.isWhitespace) {
      return names(["db", "use", "show", "it"] + shell.realm.nameCandidates())
    }
    return names(shell.realm.nameCandidates())
  }

  private func names(_ names: [String]) -> [CompletionList.Candidate] { names.map { .init($0) } }

  private func members(of type: ChainReader.Kind?) -> [CompletionList.Candidate] {
    switch type {
    case .database: return collections() + methods(of: .database)
    case .collection: return methods(of: .collection)
    case .cursor: return methods(of: .cursor)
    case .bulk: return methods(of: .bulk)
    case .session: return methods(of: .session)
    case .connection: return methods(of: .connection)
    case .value(let name):
      guard let value = try? shell.realm.global(name), case .object(let object) = value else {
        return []
      }
      return names(shell.realm.methodNames(of: object) + shell.realm.ownNames(of: object))
    case nil: return []
    }
  }

  private func methods(of type: ShellType) -> [CompletionList.Candidate] {
    let names = shell.realm.methodNames(of: shell.prototype(type))
    let pages = DocumentManual.manual.pages
    return names.map { name in
      let page = pages.first { $0.name.hasSuffix(".\(name)()") }
      return .init(name, summary: page?.summary ?? "")
    }
  }

  private func collections() -> [CompletionList.Candidate] {
    let found = try? shell.current?.list(["listCollections": 1, "nameOnly": true])
    return (found ?? []).compactMap { info in
      info["name"]?.text.map { .init($0, summary: info["type"]?.text ?? "") }
    }
  }

  // MARK: - Completion inside an object literal

  /// The collection whose method's arguments are being typed.
  private func enclosingCollection(_ head: String) -> String? {
    guard let call = head.lastIndex(of: "(") else { return nil }
    let callee = head[..<call]
    let method = callee.reversed().prefix { $0.isLetter }
    guard !method.isEmpty, callee.dropLast(method.count).last == "." else { return nil }
    let chain = ChainReader(String(callee.dropLast(method.count + 1)), self)
    if case .collection(let name)? = chain.type { return name }
    return nil
  }

  /// Whether the cursor is at a key: after `{`, `,` or a quotation mark, ignoring whitespace.
  private func isAtKey(_ head: String) -> Bool {
    let last = head.last { !$0.isWhitespace }
    return last == "{" || last == "," || last == "\"" || last == "'"
  }

  private func fields(of collection: String) -> [CompletionList.Candidate] {
    let sample = try? shell.current?.list([
      "find": .string(collection), "limit": .integer(Self.sampleCount), "singleBatch": true,
    ])
    var types: [String: String] = [:]
    for document in sample ?? [] {
      for (name, value) in document where types[name] == nil { types[name] = value.type.name }
    }
    return types.map { .init($0.key, summary: $0.value) }
  }

  /// Offers stages in a pipeline, update operators in an update, and query operators elsewhere.
  private func operators(in head: String) -> [CompletionList.Candidate] {
    let callee = head.lastIndex(of: "(").map { head[..<$0] } ?? head[...]
    let depth = head.count { $0 == "{" } - head.count { $0 == "}" }
    if callee.hasSuffix("aggregate"), depth <= 1 { return OperatorNames.stages.map { .init($0) } }
    if callee.hasSuffix("aggregate") {
      return (OperatorNames.queryOperators + OperatorNames.expressions).map { .init($0) }
    }
    let isChange = callee.contains("pdate") && head.contains("}")
    return (isChange ? OperatorNames.updateOperators : OperatorNames.queryOperators).map {
      .init($0)
    }
  }
}

/// The operator names offered by tab completion.
enum OperatorNames {
  static let queryOperators = [
    "$eq", "$ne", "$gt", "$gte", "$lt", "$lte", "$in", "$nin", "$and", "$or", "$nor", "$not",
    "$exists", "$type", "$expr", "$regex", "$mod", "$text", "$where", "$all", "$elemMatch", "$size",
    "$jsonSchema", "$near", "$geoWithin", "$geoIntersects", "$bitsAllSet", "$bitsAnySet",
  ]
  static let updateOperators = [
    "$set", "$unset", "$inc", "$mul", "$min", "$max", "$rename", "$setOnInsert", "$currentDate",
    "$push", "$pull", "$pullAll", "$pop", "$addToSet", "$bit", "$each", "$slice", "$sort",
    "$position",
  ]
  static let stages = [
    "$match", "$project", "$group", "$sort", "$limit", "$skip", "$unwind", "$lookup", "$addFields",
    "$set", "$unset", "$count", "$facet", "$bucket", "$bucketAuto", "$sortByCount", "$replaceRoot",
    "$replaceWith", "$graphLookup", "$merge", "$out", "$sample", "$unionWith", "$setWindowFields",
    "$densify", "$fill", "$redact", "$geoNear", "$indexStats", "$collStats",
  ]
  static let expressions = [
    "$sum", "$avg", "$first", "$last", "$push", "$addToSet", "$count", "$add", "$subtract",
    "$multiply", "$divide", "$concat", "$cond", "$ifNull", "$switch", "$map", "$filter", "$reduce",
    "$let", "$dateToString", "$year", "$month", "$dayOfMonth", "$toString", "$toInt", "$toDate",
    "$arrayElemAt", "$substrCP", "$toUpper", "$toLower", "$round", "$mergeObjects",
    "$objectToArray",
  ]
}
