import EngineAPI
import JavaScript

/// The statement that a session is running, used to decide what other sessions may do while it is
/// paused.
enum RunningStatement {
  case request(DocumentRequest)
  /// The statement held by the shell's ``StatementReader``.
  case call
  /// A request or call that was classified at its first pause. The access is nil if it must run
  /// exclusively.
  case classified(CommandAccess?)
}

/// The collections and resources used by a command that can run concurrently with others.
struct CommandAccess {
  /// State that only one command can use at a time.
  enum Resource: Hashable {
    case logicalSession([UInt8])
    case cursor(Int)
    case scriptRealm
  }

  /// Every string and field name in the command, which include the collections that it reads.
  var words: Set<String> = []
  var resources: Set<Resource> = []
  var writtenCollection: String?

  /// A text search does not test its matches again when it fetches them.
  func blocksWrites(to collection: String) -> Bool {
    words.contains("$text") && words.contains(collection)
  }
}

/// A statement that is paused at a budget poll.
struct PausedCommand {
  let session: DocumentSession
  let access: CommandAccess?
  let startMilliseconds: Int64

  var isReading: Bool { access.map { $0.writtenCollection == nil } ?? false }
}

/// The concurrency rules for other sessions while a statement is paused.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A read outside a transaction | Read, write, commit and abort |
/// | Any statement | Connect, disconnect, ping, and list and kill operations |
///
/// The undo journal replays an admitted command before the paused one, so the two exchange their
/// random seeds. Only a read may therefore use its seed, and cursor IDs do not depend on it.
extension DocumentEngine: ResumingEngine {
  private static let constantCommands: Set = [
    "ping", "hello", "isMaster", "ismaster", "buildInfo", "buildinfo",
  ]
  private static let readCommands: Set = [
    "find", "aggregate", "count", "distinct", "killCursors", "listCollections", "listIndexes",
    "listDatabases",
  ]
  private static let writeCommands: Set = ["insert", "update", "delete", "findAndModify"]
  private static let commandsByMethod = [
    "find": "find", "findOne": "find", "aggregate": "aggregate", "countDocuments": "count",
    "insertOne": "insert", "insertMany": "insert", "updateOne": "update", "updateMany": "update",
    "deleteOne": "delete", "deleteMany": "delete",
  ]
  private static let exclusiveWords: Set = [
    "autocommit", "tailable", "$out", "$merge", "$changeStream", "$currentOp",
  ]
  private static let scriptWords: Set = ["$where", "$function", "$accumulator"]
  private static let randomWords: Set = ["$rand", "$sample", "$sampleRate"]
  /// A script that mentions one of these may advance a generator that later writes use.
  private static let generatorNames = ["random", "ObjectId", "UUID"]

  func attach(_ queue: StatementQueue) { statementQueue = queue }

  func setAsideStatement(of session: any Session) -> () -> Void {
    guard let session = session as? DocumentSession else { return {} }
    let access: CommandAccess? =
      switch session.running {
      case .request(let request)?: access(of: request.command)
      case .call?: access(of: session.shell.statement, in: session.shell)
      case .classified(let access)?: access
      case nil: nil
      }
    if session.running != nil { session.running = .classified(access) }
    pausedCommands.append(
      PausedCommand(
        session: session, access: access, startMilliseconds: environment.time.nowMilliseconds))
    let saved = (elapsedMilliseconds, blockingTransaction, lastClient)
    elapsedMilliseconds = 0
    // The statement points into pages. While these copies exist, a write replaces a page instead of
    // changing it.
    let stores = catalog.collections.values.map { ($0, $0.records) }
    return { [self] in
      for (collection, old) in stores {
        session.replacedPages += old.pages(missingFrom: collection.records)
      }
      pausedCommands.removeAll { $0.session === session }
      (elapsedMilliseconds, blockingTransaction, lastClient) = saved
    }
  }

  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    if case .request(let request as DocumentRequest, let session as DocumentSession) = work,
      let reply = constantReply(to: request, session.shell.connection.client)
    {
      return .respond(.success(.reply(.bulk(reply.bytes))))
    }
    let onlyReads = pausedCommands.allSatisfy(\.isReading)
    let isAdmitted =
      switch work {
      case .open, .flushBuffers, .cancelWait: true
      case _ where isMonitoring(work): true
      case .resume(let session):
        onlyReads || !pausedCommands.contains { $0.session === session && $0.isReading }
      case .close(let session): isFree(session) && (onlyReads || openTransactions.isEmpty)
      case .request(let request as DocumentRequest, let session)
      where request.name == "endSessions":
        isFree(session) && (onlyReads || openTransactions.isEmpty) && !isExpiryDue(paused)
      case .request(let request as DocumentRequest, let session):
        onlyReads && isFree(session) && !isExpiryDue(paused) && admits(request)
      case .unblock(let session):
        waits.first { $0.session === session }.map {
          onlyReads && isFree(session) && $0.request.map(admits) == true
        } ?? true
      case .text(let text, let session as DocumentSession):
        onlyReads && isFree(session) && !isExpiryDue(paused) && admits(access(of: text, session))
      default: false
      }
    return isAdmitted ? .run : .wait
  }

  func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool {
    if isMonitoring(work) { return true }
    guard case .request(let request as DocumentRequest, _) = work else { return false }
    if ["commitTransaction", "abortTransaction", "endSessions"].contains(request.name) {
      return true
    }
    guard case .request(let other as DocumentRequest, _) = queued,
      let written = access(of: other.command)?.writtenCollection,
      let access = access(of: request.command)
    else { return false }
    return access.writtenCollection == nil && !access.blocksWrites(to: written)
  }

  func timeout(of work: PendingWork) -> (milliseconds: Int64, error: EngineError)? {
    // For `getMore`, `maxTimeMS` is the time to wait for new documents, not a timeout.
    guard case .request(let request as DocumentRequest, _) = work, request.name != "getMore",
      let limit = request.command["maxTimeMS"]?.integer, limit > 0
    else { return nil }
    return (Int64(limit), .stopped(.interrupted(.statementTimeout)))
  }

  private func isMonitoring(_ work: PendingWork) -> Bool {
    guard interceptor == nil else { return false }
    switch work {
    case .request(let request as DocumentRequest, _):
      return Self.isMonitoring(request.command, named: request.name)
    case .text(let text, _):
      let reader = StatementReader()
      guard text.withUnsafeBufferPointer({ reader.hasScanned($0) }), reader.isSingleCall else {
        return false
      }
      let head = String(decoding: reader.text.prefix(reader.headCount).dropLast(), as: UTF8.self)
      return head == "db.currentOp" || head == "db.killOp"
    default: return false
    }
  }

  private func admits(_ request: DocumentRequest) -> Bool {
    guard request.name == "commitTransaction" || request.name == "abortTransaction" else {
      return admits(access(of: request.command))
    }
    let transaction = request.sessionID.flatMap { logicalSessions[$0]?.client.transaction }
    guard let transaction, request.name == "commitTransaction" else { return true }
    let defines = transaction.changes.contains { if case .define = $0 { true } else { false } }
    let names = catalog.collections.values.filter { transaction.written[$0.id] != nil }
      .map(\.namespace.collection)
    return !defines
      && pausedCommands.allSatisfy {
        $0.access.map { !names.contains(where: $0.blocksWrites) } == true
      }
  }

  func isPaused(_ session: any Session) -> Bool {
    pausedCommands.contains { $0.session === session }
  }

  /// Whether a session can run a statement without triggering any other work.
  private func isFree(_ session: any Session) -> Bool {
    !isPaused(session) && walFailure == nil && interceptor == nil && replica == nil
  }

  /// The TTL monitor does not run while a statement is paused, but a replay would run it.
  private func isExpiryDue(_ paused: [PausedStatement]) -> Bool {
    catalog.hasExpiry
      && paused.contains { statement in
        let start = pausedCommands.first { $0.session === statement.session }?.startMilliseconds
        return (start ?? 0) + Int64(statement.elapsedMilliseconds) + 1000 >= nextExpiryMilliseconds
      }
  }

  private func admits(_ access: CommandAccess?) -> Bool {
    let others = pausedCommands.compactMap(\.access)
    guard let access, !profiler.isOn,
      others.allSatisfy({ $0.resources.isDisjoint(with: access.resources) })
    else { return false }
    guard let written = access.writtenCollection else { return true }
    return !others.contains { $0.blocksWrites(to: written) }
  }

  /// The reply to a command that reads no data. It draws no seed, so it needs no journal entry.
  private func constantReply(to request: DocumentRequest, _ client: ClientSession) -> BSONDocument?
  {
    guard Self.constantCommands.contains(request.name), interceptor == nil,
      request.command["autocommit"] == nil, let database = request.database,
      let entry = CommandTable.entries[request.name]
    else { return nil }
    let context = context(for: database, catalog)
    let reply = try? entry.handler(
      Command(self, client, name: request.name, request.command, context))
    return reply?.setting("ok", .double(1)).setting("operationTime", .timestamp(operations.last))
  }

  // MARK: - Classifying statements

  private func access(of command: BSONDocument) -> CommandAccess? {
    guard let name = command.firstName else { return nil }
    var result: CommandAccess?
    if name == "getMore", let id = command[name]?.integer, command["autocommit"] == nil {
      guard let cursor = cursors[Int64(id)] else { return CommandAccess() }
      result = access(of: cursor.command.removing("lsid"))
      result?.resources.insert(.cursor(id))
    } else {
      let arguments = BSONValue.document(command.removing("documents").removing("$db"))
      result = access(of: name, on: command[name]?.text ?? "", [arguments])
    }
    if let id = command["lsid"]?.document?["id"]?.binary {
      result?.resources.insert(.logicalSession(id))
    }
    return result
  }

  private func access(of text: [UInt8], _ session: DocumentSession) -> CommandAccess? {
    let reader = StatementReader()
    let isCall = text.withUnsafeBufferPointer { reader.hasScanned($0) }
    return isCall ? access(of: reader, in: session.shell) : nil
  }

  /// Classifies `db.COLLECTION.METHOD(DATA)`, unless a script has redefined one of those names.
  private func access(of reader: StatementReader, in shell: Shell) -> CommandAccess? {
    guard reader.isSingleCall else { return nil }
    let head = String(decoding: reader.text.prefix(reader.headCount).dropLast(), as: UTF8.self)
    let names = head.split(separator: ".").map(String.init)
    guard names.count == 3, names[0] == "db", let command = Self.commandsByMethod[names[2]],
      shell.server == nil, shell.current?.connection === shell.connection,
      let database = try? shell.realm.global("db"),
      let object = try? shell.realm.get(database, names[1]),
      let collection = object.object?.host as? CollectionObject,
      collection.database.connection === shell.connection,
      case .function(let method)? = (try? shell.realm.get(object, names[2]))?.object?.content,
      method.source == "function \(names[2])() { [native code] }"
    else { return nil }
    let arguments = command == "insert" ? [] : reader.literals.map { reader.view($0).value }
    return access(of: command, on: collection.name, arguments)
  }

  /// Classifies a command conservatively: a string that merely resembles an operator or collection
  /// name may make it wait.
  private func access(of name: String, on collection: String, _ arguments: [BSONValue])
    -> CommandAccess?
  {
    let isWrite = Self.writeCommands.contains(name) && !collection.hasPrefix("system.")
    guard isWrite || Self.readCommands.contains(name) else { return nil }
    let words = words(in: arguments + [.string(collection)])
    guard words.isDisjoint(with: Self.exclusiveWords) else { return nil }
    let runsScripts = !words.isDisjoint(with: Self.scriptWords)
    if isWrite {
      guard !runsScripts, words.isDisjoint(with: Self.randomWords) else { return nil }
      return CommandAccess(writtenCollection: collection)
    }
    guard runsScripts else { return CommandAccess(words: words) }
    let draws = words.contains { word in Self.generatorNames.contains { word.contains($0) } }
    return draws ? nil : CommandAccess(words: words, resources: [.scriptRealm])
  }

  /// Whether part of a command may run JavaScript.
  func mayRunScripts(_ value: BSONValue) -> Bool {
    !words(in: [value]).isDisjoint(with: Self.scriptWords)
  }

  /// Collects the strings and field names in `values`, and in the views and validators that they
  /// name.
  private func words(in values: [BSONValue]) -> Set<String> {
    let definitions = Dictionary(grouping: catalog.collections.values, by: \.namespace.collection)
    var (words, pending) = (Set<String>(), values)
    while let value = pending.popLast() {
      switch value {
      case .string(let text), .symbol(let text), .javascript(let text),
        .javascriptWithScope(let text, _):
        guard words.insert(text).inserted else { continue }
        pending += (definitions[text] ?? []).map { .document($0.options) }
      case .array(let elements): pending += elements
      case .document(let document):
        for (name, member) in document {
          words.insert(name)
          pending.append(member)
        }
      default: break
      }
    }
    return words
  }
}
