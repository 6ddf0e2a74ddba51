import EngineAPI
import Simulation
import Topologies

/// The smallest query layer on ranges, for testing them without SQL: one table of lists.
///
/// A statement is a sequence of steps, such as `get 1, append 2 7, commit`. The first step begins a
/// transaction, which takes locks unless that step is `snapshot` or `stale SECONDS`. `alter` makes
/// the commit a schema change.
final class ListDatabase: RangeDatabase {
  static var support: RangeSupport {
    var shake = ShakeSupport { _ in
      var profile = ShakeProfile()
      profile.isolation = .serializable
      profile.schemaChanges = ["alter, commit", "alter, commit"]
      return profile
    }
    shake.lists = { _ in
      var workload = ListWorkload(
        schema: ["alter, commit"], statements: { all, _ in steps(all) }, reads: { lists(in: $0) })
      workload.snapshotRead = { ["snapshot"] + steps($0) }
      return workload
    }
    return RangeSupport(port: 0, shake: shake) { (store) throws(EngineError) in
      try ListDatabase(store)
    }
  }

  private static func steps(_ operations: [ListWorkload.Operation]) -> [String] {
    operations.map {
      switch $0 {
      case .append(let key, let value): "append \(key) \(value)"
      case .read(let key): "get \(key)"
      }
    } + ["commit"]
  }

  private static func lists(in outcome: Outcome) -> [[Int]] {
    guard case .tag(let text, _) = outcome else { return [] }
    return text.split(separator: " ").dropFirst().map { list in
      list.split { "[,]".contains($0) }.compactMap { Int($0) }
    }
  }

  private unowned let store: RangeCluster
  /// It only finds the ends of statements.
  private let parser: any Engine

  private init(_ store: RangeCluster) throws(EngineError) {
    self.store = store
    parser = try store.cluster.family.open(store.cluster.environment(of: 0, disk: MemoryDisk()))
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    ListConnection(store, local: try parser.openSession(named: client.name))
  }

  func load(_ standalone: DiskImage) -> [(relation: Int, rows: [RangeRow])] { [(1, [])] }
  func start(_ node: Int) {}
  func bootstrap() {}
  func stop(_ node: Int) {}
  func engine(of node: Int) -> (any Engine)? { nil }
  func catalogEngine() -> (any Engine)? { nil }
  func collectEvents() {}
  func code(for failure: RangeFailure) -> String { String("\(failure)".prefix { $0 != "(" }) }
  func name(of relation: Int) -> String? { "accounts" }
  func relation(named name: String) -> Int { 1 }
  func key(parsing text: String, in relation: Int) -> [UInt8] { [UInt8(text) ?? 0] }
  func text(of key: [UInt8], in relation: Int) -> String { "\(key[0])" }
}

private final class ListConnection: ClusterConnection {
  let local: any Session
  private unowned let store: RangeCluster
  private var transaction: RangeTransaction?
  private var writes: [RangeWrite] = []
  private var schema: RangeSchemaChange?

  init(_ store: RangeCluster, local: any Session) { (self.store, self.local) = (store, local) }

  func execute(_ pending: PendingStatement) {
    let node = transaction?.node ?? pending.client.node ?? store.defaultNode
    let steps = String(decoding: pending.statement.text ?? [], as: UTF8.self).split(separator: ",")
    store.cluster.deliver(pending, to: node, isRouter: true) { [self] in
      run(steps[...], for: pending, on: node, output: "ok")
    }
  }

  private func run(
    _ steps: ArraySlice<Substring>, for pending: PendingStatement, on node: Int, output: String
  ) {
    guard let words = steps.first?.split(whereSeparator: \.isWhitespace) else {
      return pending.finish(.tag(output, notices: []))
    }
    let number = words.dropFirst().first.flatMap { UInt8($0) } ?? 0
    let modes: [Substring: RangeTransaction.Mode] = [
      "snapshot": .strong, "stale": .exactStaleness(Int(number) * Ticks.second),
    ]
    let open =
      transaction ?? store.begin(modes[words[0]] ?? .readWrite, on: node, session: local.name)
    if transaction == nil { open.schemaVersion = Int(store.inspect(of: 0).first?.value[0] ?? 0) }
    (transaction, open.statement) = (open, pending)
    func proceed(_ result: Result<String, EngineError>) {
      if ["commit", "rollback"].contains(words[0]) || open.failure != nil { endTransaction() }
      switch result {
      case .success(let text): run(steps.dropFirst(), for: pending, on: node, output: output + text)
      case .failure(let error): pending.fail(error)
      }
    }
    switch words[0] {
    case "get", "append":
      open.read([KeySpan(key: [number])], of: 1) { [self] result in
        proceed(result.map { update([number], stored: $0.first?.value, words.dropFirst(2).first) })
      }
    case "put": proceed(.success(update([number], stored: nil, words[2])))
    case "commit": open.commit(writes, schema: schema) { proceed($0.map { "" }) }
    case "alter":
      schema = RangeSchemaChange(version: open.schemaVersion + 1, relations: [1])
      writes.append(RangeWrite(relation: 0, key: [], value: [UInt8(open.schemaVersion + 1)]))
      proceed(.success(""))
    default: proceed(.success(""))
    }
  }

  /// Appends an element to a list, or else formats the list.
  private func update(_ key: [UInt8], stored: [UInt8]?, _ element: Substring?) -> String {
    let list = writes.last { $0.key == key }?.value ?? stored ?? []
    guard let element else { return " [\(String(decoding: list.dropFirst(), as: UTF8.self))]" }
    writes.append(RangeWrite(relation: 1, key: key, value: list + ",\(element)".utf8))
    return ""
  }

  private func endTransaction() {
    transaction?.rollback()
    (transaction, writes, schema) = (nil, [], nil)
  }

  func close() {
    endTransaction()
    local.close()
  }
}
