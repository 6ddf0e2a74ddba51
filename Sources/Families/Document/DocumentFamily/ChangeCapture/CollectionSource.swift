import ChangeCapture
import EngineAPI

/// Captures a collection's changes from the oplog with a change stream. The resume token is stored
/// in `flow_positions`.
///
///     emptying:   {_id: "users", token: …, isEmptying}   a truncation, before a second snapshot
///     reading:    {_id: "users", token: …, last: …}      the snapshot: all documents, in _id order
///     following:  {_id: "users", token: …}               changes since the snapshot began
///
/// A document that changes during the snapshot is delivered twice, with the newer version last.
struct CollectionSource: ChangeSource {
  let family = "doc"
  let method: ChangeFlow.Capture? = nil
  let methodDescription = "a change stream"
  let table: String

  private var name: String { JSON.string(table).serialized() }
  private var positionsCollection: String { "db.flow_positions" }

  /// An expression for the resume token of the present. No change stream stays open between
  /// statements, so none can time out.
  private var currentToken: String {
    "(log => { const token = log.getResumeToken(); log.close(); return token; })"
      + "(db.getCollection(\(name)).watch())"
  }

  /// Runs a JavaScript function body and returns its string result.
  private func text(_ body: String, _ databases: any Databases) throws(EngineError) -> String? {
    guard case .value(.text(let text)) = try databases.run("(() => { \(body) })()", in: family)
    else { return nil }
    return text
  }

  func isCapturing(_ databases: any Databases) throws(EngineError) -> Bool {
    try text(
      "return \(positionsCollection).findOne({_id: \(name)}) === null ? \"\" : \"yes\"", databases)
      == "yes"
  }

  func shape(_ databases: any Databases) -> FlowShape { FlowShape(table: table) }

  func begin(_ shape: FlowShape, isResnapshot: Bool, _ databases: any Databases) throws(EngineError)
  {
    _ = try text(
      """
      if (\(positionsCollection).findOne({_id: \(name)}) === null) {
        const token = \(currentToken);
        \(positionsCollection).insertOne({_id: \(name), token, isReading: true, \
        isEmptying: \(isResnapshot)});
      }
      return "";
      """, databases)
  }

  func pendingChanges(_ countMax: Int, _ databases: any Databases) throws(EngineError) -> [Change] {
    Self.changes(in: try entries(script(reading: countMax), databases))
  }

  private func entries(_ script: String, _ databases: any Databases) throws(EngineError) -> [JSON] {
    let found = try text(script, databases)
    guard case .array(let changes)? = try? JSON(parsing: found ?? "") else {
      throw EngineError("flow", .corruption, "the changes of \(table) cannot be read as JSON")
    }
    return changes
  }

  private static func changes(in entries: [JSON]) -> [Change] {
    entries.compactMap { entry in
      guard let token = entry["token"]?.stringValue, let time = Int(token, radix: 16),
        let operation = entry["operation"]?.stringValue.flatMap({ Change.Operation(rawValue: $0) })
      else { return nil }
      var row: [JSON.Member]?
      if case .object(let members)? = entry["row"] {
        row = members.map { JSON.Member($0.name, Self.plain($0.value)) }
      }
      // A snapshot is newer than the truncation before it, which has the same token.
      var change = Change(
        number: operation == .read ? time + 1 : time, operation,
        key: entry["id"].map { [JSON.Member("_id", Self.plain($0))] } ?? [], row: row,
        position: entry["place"]?.stringValue ?? "")
      change.name = entry["id"].map { RecordKey.of(id: $0) } ?? ""
      return change
    }
  }

  /// The body of a function that returns the next changes as JSON.
  /// - Parameter position: an expression to use instead of the stored position.
  private func script(reading countMax: Int, from position: String? = nil) -> String {
    """
    const place = \(position ?? "\(positionsCollection).findOne({_id: \(name)})");
    if (place === null) return "[]";
    const source = db.getCollection(\(name)), changes = [];
    const truncation = token => EJSON.stringify([{token: token._data, operation: "truncate",
      place: EJSON.stringify({token, isReading: true, isEmptying: false})}]);
    if (place.isEmptying) return truncation(place.token);
    if (place.isReading) {
      const filter = place.last === undefined
        ? {} : {$expr: {$gt: ["$_id", {$literal: place.last}]}};
      source.find(filter).sort({_id: 1}).limit(\(countMax)).forEach(row => {
        changes.push({token: place.token._data, operation: "read", id: row._id, row,
          place: EJSON.stringify({last: row._id}, {relaxed: false})});
      });
      if (changes.length > 0 || place._id === undefined) return EJSON.stringify(changes);
      \(positionsCollection).updateOne({_id: \(name)}, \
      {$unset: {isReading: 1, isEmptying: 1, last: 1}});
    }
    const log = source.watch([], {resumeAfter: place.token, fullDocument: "updateLookup"});
    for (let event = log.tryNext(); event !== null; event = log.tryNext()) {
      const token = event._id._data, last = EJSON.stringify({token: event._id});
      if (event.documentKey === undefined) {
        // The collection was dropped or renamed: reload the collection that now has its name.
        if (changes.length > 0) break;
        log.close();
        return truncation(event._id);
      }
      const operation = event.operationType === "replace" ? "update" : event.operationType;
      // A document that has been deleted since has its deletion further on.
      if (operation !== "delete" && !event.fullDocument) continue;
      changes.push({token, operation, id: event.documentKey._id, row: event.fullDocument ?? null,
        place: last});
      if (changes.length === \(countMax)) break;
    }
    log.close();
    return EJSON.stringify(changes);
    """
  }

  /// Unwraps Extended JSON such as `{"$oid": "65a…"}` to a plain value, since other databases lack
  /// these types.
  private static func plain(_ value: JSON) -> JSON {
    switch value {
    case .array(let elements): return .array(elements.map(plain))
    case .object(let members):
      guard members.count == 1, members[0].name.hasPrefix("$") else {
        return .object(members.map { JSON.Member($0.name, plain($0.value)) })
      }
      let inner = members[0].value
      if members[0].name == "$numberDecimal", let digits = inner.stringValue,
        (try? JSON(parsing: digits)) == .number(digits)
      {
        return .number(digits)
      }
      return inner
    default: return value
    }
  }

  func acknowledge(_ changes: [Change], _ databases: any Databases) throws(EngineError) {
    guard let position = changes.last?.position, !position.isEmpty else { return }
    let set = JSON.string(position).serialized()
    _ = try text(
      "\(positionsCollection).updateOne({_id: \(name)}, {$set: EJSON.parse(\(set))}); return \"\";",
      databases)
  }

  func acknowledgedNumber(_ databases: any Databases) throws(EngineError) -> Int {
    let token = try text(
      "return \(positionsCollection).findOne({_id: \(name)}).token._data", databases)
    // The rows of a snapshot have the number after its token.
    return Int(token ?? "", radix: 16).map { $0 + 1 } ?? .max
  }

  func pendingCount(_ databases: any Databases) throws(EngineError) -> Int {
    try pendingChanges(1000, databases).count
  }

  func end(_ databases: any Databases) throws(EngineError) {
    _ = try text("\(positionsCollection).deleteOne({_id: \(name)}); return \"\";", databases)
  }
}

/// A cursor is `{token: …}` in Extended JSON, with the resume token of the shard's change stream.
extension CollectionSource: ShardSource {
  private static let shardBatchCount = 1000

  private static func parsing(_ text: String) -> String {
    "EJSON.parse(\(JSON.string(text).serialized()))"
  }

  func skipToEnd(on shard: any Databases) throws(EngineError) -> String {
    try text(
      "return EJSON.stringify({token: \(currentToken)})", shard)
      ?? ""
  }

  func rows(after last: Change?, on shard: any Databases) throws(EngineError) -> [Change] {
    let position =
      "{token: {_data: '0'}, isReading: true, last: \(Self.parsing(last?.position ?? "{}")).last}"
    return Self.changes(
      in: try entries(script(reading: Self.shardBatchCount, from: position), shard))
  }

  private func events(after cursor: String, on shard: any Databases) throws(EngineError) -> [JSON] {
    try entries(script(reading: Self.shardBatchCount, from: Self.parsing(cursor)), shard)
  }

  /// A deleted `_id` may have been inserted again on a shard whose log was read first. Such a
  /// document is sent again after its deletion.
  func changes(after cursor: String, on shard: any Databases, router: any Databases)
    throws(EngineError) -> [Change]
  {
    let events = try events(after: cursor, on: shard)
    let deleted = events.filter { $0["operation"] == .string("delete") }.compactMap { $0["id"] }
    guard !deleted.isEmpty, let position = events.last?["place"] else {
      return Self.changes(in: events)
    }
    let script = """
      const ids = \(Self.parsing(JSON.array(deleted).serialized()));
      return EJSON.stringify(db.getCollection(\(name)).find({_id: {$in: ids}}).toArray().map(row =>
        ({token: "0", operation: "insert", id: row._id, row, place: \(position.serialized())})));
      """
    return Self.changes(in: events + (try entries(script, router)))
  }

  func acknowledge(through last: Change, after cursor: String, on shard: any Databases) -> String {
    last.position
  }

  func pendingCount(after cursor: String, on shard: any Databases) throws(EngineError) -> Int {
    try events(after: cursor, on: shard).count
  }

  func end(on shard: any Databases) {}
}
