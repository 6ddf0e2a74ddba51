import EngineAPI
import SQLEngine
import Server
import Workbench

/// The server side of PostgreSQL's frontend/backend protocol, version 3.
///
///     startup ─► ready ─► message ─► activity: runs statements, sends rows ─► ready
///                  └── an error in Parse, Bind or Execute: messages are skipped until Sync
///
/// A message is complete when its activity ends. An activity pauses while its statement waits for a
/// lock or the client is not reading. Later messages stay in the input buffer until then.
///
/// **Source:** PostgreSQL 15, manual, "Frontend/Backend Protocol".
final class PostgreSQLHandler: ProtocolHandler {
  unowned let connection: Connection
  /// Nil until the client has logged in.
  var session: ClientSession?
  var login: PendingLogin?
  var activity: (any Activity)?
  /// An error has come behind which nothing is heard up to Sync.
  var isSkipping = false
  /// Statements are run as one transaction that nobody has begun.
  var isGrouping = false
  /// One of them has failed, or what is around them.
  var hasFailedGroup = false
  /// What Parse has made, by name; the last one without a name under "".
  var statements: [String: DriverText] = [:]
  var portals: [String: Portal] = [:]
  /// Under which a request to stop may come.
  var key: [UInt8] = []
  private var reported: [String: String] = [:]
  /// What the session had been given when the client was last told.
  private var givenSettings: [String: String]?
  /// What the client has not been told as it was busy.
  private var notifications: [Record] = []

  /// What ran the last statement. ``preparing`` cannot be read while a cluster is busy.
  private var lastExecutor: (any Preparing)?

  private let cancellations: Cancellations

  init(_ connection: Connection) {
    self.connection = connection
    cancellations = connection.cancellations
  }

  deinit { cancellations.remove(key: key) }

  /// What the engine tells beside answers. It may have been put in place of another one.
  var preparing: (any Preparing)? { session?.session.preparing }

  var transactionState: TransactionState { preparing?.transactionState ?? .none }

  /// PostgreSQL notices a disconnect only when it sends. Stopping a query makes no difference.
  var disconnectRule: DisconnectRule {
    !isGrouping && lastExecutor?.isOnlyReading == true ? .cancel : .finish
  }

  // Messages.

  func receive(_ input: Span<UInt8>) -> Int {
    guard session != nil else {
      return login == nil ? receiveStartup(input) : receivePassword(input)
    }
    guard input.count >= 5 else { return 0 }
    let size = (1..<5).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard let kind = MessageKind(rawValue: input[0]) else {
      return end(EngineError("08P01", .usage, "invalid frontend message type \(input[0])"), input)
    }
    guard size >= 4, size - 4 <= kind.sizeMax else {
      return end(EngineError("08P01", .usage, "invalid message length"), input)
    }
    guard input.count > size else { return 0 }
    let body = input.extracting(5..<(size + 1)).withUnsafeBufferPointer { Array($0) }
    do throws(EngineError) {
      try take(kind, body, before: input.extracting((size + 1)..<input.count))
    } catch { fail(error) }
    return size + 1
  }

  private func take(_ kind: MessageKind, _ body: [UInt8], before rest: Span<UInt8>)
    throws(EngineError)
  {
    if let intake = activity?.intake, kind != .terminate { return intake.take(kind, body) }
    var reader = MessageReader(body)
    if isSkipping {
      switch kind {
      case .sync: isSkipping = false
      case .terminate: break
      default: return
      }
    }
    switch kind {
    case .query: try query(&reader)
    case .parse: try parse(&reader)
    case .bind: try bind(&reader)
    case .describe: try describe(&reader)
    case .execute: try execute(&reader, before: rest)
    case .close: try close(&reader)
    case .sync: activity = Settlement(of: self)
    // What has been written is sent when nothing more is at hand.
    case .flush: break
    case .terminate: connection.end()
    case .functionCall:
      do throws(EngineError) { activity = try FunctionCallRun(&reader, of: self) } catch {
        write(error)
        failTransaction()
        activity = Settlement(of: self, hasFailed: true)
      }
    // What is left of a COPY that has failed.
    case .copyData, .copyDone, .copyFail, .password: break
    }
  }

  private func query(_ reader: inout MessageReader) throws(EngineError) {
    var text: [UInt8] = []
    (statements[""], portals[""]) = (nil, nil)
    do throws(EngineError) {
      text = try self.text(&reader)
      try reader.finish()
      let ranges = try preparing?.statements(in: text.span) ?? []
      activity = SimpleQuery(text, ranges, of: self)
    } catch {
      write(error, in: text)
      failTransaction()
      activity = Settlement(of: self)
    }
  }

  func resume() -> Bool {
    while let current = activity {
      switch current.proceed() {
      case .done: if activity === current { activity = nil }
      case .waits: return false
      case .listens: return true
      }
    }
    return true
  }

  // Statements.

  /// Runs a statement.
  func ask(_ text: [UInt8], _ parameters: Parameters = .none, _ forms: ResultForms = ResultForms())
    -> PendingAnswer
  {
    let preparing = preparing
    preparing?.resultForms = forms
    lastExecutor = preparing
    let pending = PendingAnswer()
    session?.run(text.span, parameters: parameters) { pending.result = $0 }
    return pending
  }

  func ask(_ request: DriverRequest) -> PendingAnswer {
    let pending = PendingAnswer()
    session?.run(request: request) { pending.result = $0 }
    return pending
  }

  // Errors.

  /// An error of an extended message.
  func fail(_ error: EngineError, in text: [UInt8] = []) {
    write(error, in: text)
    isSkipping = true
    hasFailedGroup = isGrouping
    failTransaction()
  }

  /// An error that no statement made fails an open transaction like any other.
  func failTransaction() {
    if transactionState == .open { _ = ask(.fail) }
  }

  /// Closes the connection because of an error.
  func end(_ error: EngineError, _ input: Span<UInt8>) -> Int {
    MessageWriter.write(error, severity: "FATAL", to: &connection.output)
    connection.end()
    return input.count
  }

  func interrupt() {
    guard let session, session.isWaiting else {
      activity?.interrupt()
      return
    }
    // A commit that waits for standbys cannot be rolled back, so it succeeds with a warning.
    if preparing?.setting("synchronous_standby_names")?.isEmpty == false,
      case .tag(let tag, _)? = try? session.runUnlisted(words: DriverRequest.cancelCommitWaitWords),
      !tag.isEmpty
    {
      return session.takePushes()
    }
    session.endWait(EngineError("57014", .interrupted, MessageWriter.cancelled))
  }

  // Ready.

  /// Says that the next message can come, and before that what has changed.
  func writeReady() {
    connection.client.workbench.notifyClients()
    guard !connection.isEnding else { return }
    let state = transactionState
    if state == .none { portals.removeAll() }
    reportSettings()
    tellNotifications()
    MessageWriter.write("Z", to: &connection.output) { body in
      switch state {
      case .none: body.append(UInt8(ascii: "I"))
      case .open: body.append(UInt8(ascii: "T"))
      case .failed: body.append(UInt8(ascii: "E"))
      }
    }
  }

  /// Settings of which clients are told, as PostgreSQL writes their names.
  private static let reportedSettings = [
    "application_name", "client_encoding", "DateStyle", "default_transaction_read_only",
    "in_hot_standby", "integer_datetimes", "IntervalStyle", "is_superuser", "server_encoding",
    "server_version", "session_authorization", "standard_conforming_strings", "TimeZone",
  ].map { (name: $0, key: $0.lowercased()) }

  func reportSettings() {
    guard let preparing, preparing.givenSettings != givenSettings else { return }
    givenSettings = preparing.givenSettings
    for (name, key) in Self.reportedSettings {
      guard let value = preparing.setting(key), reported[name] != value else { continue }
      reported[name] = value
      MessageWriter.write("S", to: &connection.output) { [encoding] body in
        for text in [name, value] { MessageWriter.append(text, encoding: encoding, to: &body) }
      }
    }
    connection.client.program = reported["application_name"] ?? ""
  }

  func take(_ push: Push, for session: ClientSession) {
    if let reason = Termination.allCases.first(where: { $0.push == push }) {
      return terminate(reason)
    }
    guard case .record(let record) = push else { return }
    notifications.append(record)
    if activity == nil, !isSkipping, !isGrouping { tellNotifications() }
  }

  private func terminate(_ reason: Termination) {
    guard !connection.isEnding else { return }
    MessageWriter.write(reason.error, severity: "FATAL", to: &connection.output)
    activity = nil
    connection.end()
  }

  /// Clients hear of others between their transactions.
  private func tellNotifications() {
    guard !notifications.isEmpty, transactionState == .none else { return }
    for record in notifications {
      var texts: [String: String] = [:]
      var process: Int64 = 0
      for field in record.fields {
        if case .text(let text) = field.value { texts[field.name] = text }
        if case .int64(let number) = field.value { process = number }
      }
      MessageWriter.write("A", to: &connection.output) { [encoding] body in
        body.append(bigEndian: Int32(truncatingIfNeeded: process))
        MessageWriter.append(texts["channel"] ?? "", encoding: encoding, to: &body)
        MessageWriter.append(texts["payload"] ?? "", encoding: encoding, to: &body)
      }
    }
    notifications.removeAll()
  }
}

/// The answer to a statement, when it comes.
final class PendingAnswer {
  var result: ClientSession.Answer?
}

/// Messages of clients, by their letters.
enum MessageKind: UInt8 {
  case query = 0x51
  case parse = 0x50
  case bind = 0x42
  case describe = 0x44
  case execute = 0x45
  case close = 0x43
  case sync = 0x53
  case flush = 0x48
  case terminate = 0x58
  case functionCall = 0x46
  case copyData = 0x64
  case copyDone = 0x63
  case copyFail = 0x66
  case password = 0x70

  /// Only what carries data may be long.
  var sizeMax: Int {
    switch self {
    case .query, .parse, .bind, .functionCall, .copyData: MessageReader.sizeMax
    default: MessageReader.smallSizeMax
    }
  }
}
