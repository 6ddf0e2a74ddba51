import EngineAPI
import SQLEngine
import SQLSyntax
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
  /// The request that opened the session, and the settings that it had then.
  var loginRequest: DriverRequest?
  var loginSettings: [String: String] = [:]
  /// The changed settings of a session that a restored baseline has discarded.
  var suspendedSettings: [String: String]?
  var activity: (any Activity)?
  /// After an extended-query error, messages are discarded until the next Sync.
  var isSkippingUntilSync = false
  /// Whether statements are running in an implicit transaction block.
  var isInImplicitBlock = false
  /// Whether an error has occurred in the implicit transaction block.
  var hasImplicitBlockFailed = false
  /// Statements created by Parse, by name. The unnamed statement has the key "".
  var statements: [String: WireStatement] = [:]
  var portals: [String: Portal] = [:]
  /// The BackendKeyData that a CancelRequest must present.
  var cancelKey: [UInt8] = []
  private var reported: [String: String] = [:]
  /// The session's explicit settings when ParameterStatus was last sent.
  private var lastExplicitSettings: [String: String]?
  /// Notifications queued until the client is idle.
  private var notifications: [Record] = []

  /// The executor of the last statement. ``preparer`` cannot be read while a cluster is busy.
  var lastExecutor: (any StatementPreparer)?

  private let cancellations: Cancellations

  init(_ connection: Connection) {
    self.connection = connection
    cancellations = connection.cancellations
    connection.client.prepareForRestore = { [unowned self] in prepareForRestore() }
  }

  deinit { cancellations.remove(key: cancelKey) }

  /// The session's prepared statement interface. Not cached, because the engine can be replaced.
  var preparer: (any StatementPreparer)? { session?.session.statementPreparer }

  var transactionState: TransactionState { preparer?.transactionState ?? .none }

  /// PostgreSQL notices a disconnect only when it sends. Stopping a query makes no difference.
  var disconnectRule: DisconnectRule {
    !isInImplicitBlock && lastExecutor?.isOnlyReading == true ? .cancel : .finish
  }

  // MARK: - Messages

  func receive(_ input: Span<UInt8>) -> ReceiveResult {
    if session == nil, let settings = suspendedSettings.take() {
      do throws(EngineError) { try reopenSession(with: settings) } catch {
        return end(error, input)
      }
    }
    guard session != nil else {
      return login == nil ? receiveStartup(input) : receivePassword(input)
    }
    guard input.count >= 5 else { return .needsMoreData }
    let size = (1..<5).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard let kind = MessageKind(rawValue: input[0]) else {
      return end(
        EngineError(.protocolViolation, .usage, "invalid frontend message type \(input[0])"), input)
    }
    guard size >= 4, size - 4 <= kind.sizeMax else {
      return end(EngineError(.protocolViolation, .usage, "invalid message length"), input)
    }
    guard input.count > size else { return .needsMoreData }
    let body = input.extracting(5..<(size + 1)).withUnsafeBufferPointer { Array($0) }
    do throws(EngineError) {
      try handle(kind, body, before: input.extracting((size + 1)..<input.count))
    } catch { fail(error) }
    return .consumed(size + 1)
  }

  private func handle(_ kind: MessageKind, _ body: [UInt8], before rest: Span<UInt8>)
    throws(EngineError)
  {
    if let intake = activity?.copyLoader, kind != .terminate { return intake.receive(kind, body) }
    var reader = MessageReader(body)
    if isSkippingUntilSync {
      switch kind {
      case .sync: isSkippingUntilSync = false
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
    case .sync: activity = SyncActivity(of: self)
    // Nothing to do: output is always flushed once the pending input has been processed.
    case .flush: break
    case .terminate: connection.end()
    case .functionCall:
      do throws(EngineError) { activity = try FunctionCallRun(&reader, of: self) } catch {
        write(error)
        failTransaction()
        activity = SyncActivity(of: self, hasFailed: true)
      }
    // Ignore leftover messages, such as those of a failed COPY.
    case .copyData, .copyDone, .copyFail, .password: break
    }
  }

  private func query(_ reader: inout MessageReader) throws(EngineError) {
    var text: [UInt8] = []
    (statements[""], portals[""]) = (nil, nil)
    do throws(EngineError) {
      text = try self.text(&reader)
      try reader.finish()
      let ranges = try preparer?.statements(in: text.span) ?? []
      activity = SimpleQuery(text, ranges, of: self)
    } catch {
      session?.noteRefusal(of: text, error)
      write(error, in: text)
      failTransaction()
      activity = SyncActivity(of: self)
    }
  }

  func resume() -> Bool {
    while let current = activity {
      switch current.proceed() {
      case .done: if activity === current { activity = nil }
      case .waiting: return false
      case .needsInput: return true
      }
    }
    return true
  }

  // MARK: - Statements

  /// Submits a statement to the session. Its result may arrive later.
  func submit(
    _ text: [UInt8], _ parameters: Parameters = .none, _ formats: ResultFormats = ResultFormats()
  )
    -> PendingStatementResult
  {
    let preparing = preparer
    preparing?.resultFormats = formats
    lastExecutor = preparing
    let pending = PendingStatementResult()
    session?.run(text.span, parameters: parameters) { pending.result = $0 }
    return pending
  }

  func submit(_ request: DriverRequest) -> PendingStatementResult {
    let pending = PendingStatementResult()
    session?.run(request: request) { pending.result = $0 }
    return pending
  }

  // MARK: - Errors

  /// Reports an error in an extended-query message, and skips messages until Sync.
  func fail(_ error: EngineError, in text: [UInt8] = []) {
    write(error, in: text)
    isSkippingUntilSync = true
    hasImplicitBlockFailed = isInImplicitBlock
    failTransaction()
  }

  /// Aborts the open transaction after an error that did not come from a statement.
  func failTransaction() {
    if transactionState == .open { _ = submit(.fail) }
  }

  /// Closes the connection because of an error.
  func end(_ error: EngineError, _ input: Span<UInt8>) -> ReceiveResult {
    MessageWriter.write(error, severity: "FATAL", to: &connection.output)
    connection.end()
    return .consumed(input.count)
  }

  func interrupt() {
    guard let session, session.isWaiting else {
      activity?.interrupt()
      return
    }
    // A commit that waits for standbys cannot be rolled back, so it succeeds with a warning.
    if preparer?.setting("synchronous_standby_names")?.isEmpty == false
      || preparer?.mayCatchCancel == true,
      case .tag(let tag, _)? = try? session.runUnlisted(words: DriverRequest.cancelWords),
      !tag.isEmpty
    {
      return session.takePushes()
    }
    session.endWait(EngineError(.queryCanceled, .interrupted, MessageWriter.cancelled))
  }

  // MARK: - ReadyForQuery

  /// Sends changed settings and pending notifications, then ReadyForQuery.
  func writeReady() {
    connection.client.hub.notifyClients()
    guard !connection.isClosing else { return }
    let state = transactionState
    if state == .none { portals.removeAll(keepingCapacity: true) }
    reportSettings()
    sendNotifications()
    MessageWriter.write("Z", to: &connection.output) { body in
      switch state {
      case .none: body.append(UInt8(ascii: "I"))
      case .open: body.append(UInt8(ascii: "T"))
      case .failed: body.append(UInt8(ascii: "E"))
      }
    }
  }

  /// The settings reported with ParameterStatus, in PostgreSQL's spelling.
  private static let reportedSettings = [
    "application_name", "client_encoding", "DateStyle", "default_transaction_read_only",
    "in_hot_standby", "integer_datetimes", "IntervalStyle", "is_superuser", "server_encoding",
    "server_version", "session_authorization", "standard_conforming_strings", "TimeZone",
  ].map { (name: $0, key: $0.lowercased()) }

  func reportSettings() {
    guard let preparer, preparer.explicitSettings != lastExplicitSettings else { return }
    lastExplicitSettings = preparer.explicitSettings
    for (name, key) in Self.reportedSettings {
      guard let value = preparer.setting(key), reported[name] != value else { continue }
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
    if activity == nil, !isSkippingUntilSync, !isInImplicitBlock { sendNotifications() }
  }

  private func terminate(_ reason: Termination) {
    guard !connection.isClosing else { return }
    MessageWriter.write(reason.error, severity: "FATAL", to: &connection.output)
    activity = nil
    connection.end()
  }

  /// Sends queued notifications. They are delivered only between transactions.
  private func sendNotifications() {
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

/// Holds a statement's result once it is available.
final class PendingStatementResult {
  var result: ClientSession.StatementResult?
}

/// Frontend message types, by type byte.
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

  /// The maximum message size. Only messages that carry data may be large.
  var sizeMax: Int {
    switch self {
    case .query, .parse, .bind, .functionCall, .copyData: MessageReader.sizeMax
    default: MessageReader.smallSizeMax
    }
  }
}
