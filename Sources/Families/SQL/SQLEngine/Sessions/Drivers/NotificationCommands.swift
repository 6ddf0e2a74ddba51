import EngineAPI
import SQLSyntax

/// Runs LISTEN, UNLISTEN and NOTIFY, and delivers notifications at commit.
///
/// A session's channels are stored as a setting, so they roll back with a transaction and survive a
/// replay.
///
/// **Differs** from PostgreSQL: LISTEN takes effect before its transaction commits.
struct NotificationCommands {
  let session: SQLSession

  private static let separator: Character = "\u{1F}"
  private static let payloadSizeMax = 7999

  var channels: [String] {
    session.settings.values[SettingNames.channels]?.split(separator: Self.separator).map(
      String.init) ?? []
  }

  private func listen(on channels: [String]) {
    session.transaction?.hasNotified = true
    session.settings.put(
      SettingNames.channels,
      channels.isEmpty ? nil : channels.joined(separator: String(Self.separator)), isLocal: false)
  }

  func listen(_ channel: Identifier) -> Outcome {
    if !channels.contains(channel.text) { listen(on: channels + [channel.text]) }
    return session.tag("LISTEN")
  }

  /// - Parameter channel: nil for all channels.
  func unlisten(_ channel: Identifier?) -> Outcome {
    listen(on: channel.map { gone in channels.filter { $0 != gone.text } } ?? [])
    return session.tag("UNLISTEN")
  }

  /// - Throws: 22023.
  func notify(_ channel: String, payload: String) throws(EngineError) {
    try session.refuseDuringRecovery("NOTIFY")
    guard !channel.isEmpty else {
      throw .sql(.invalidParameterValue, "channel name cannot be empty")
    }
    guard channel.utf8.count < 64 else {
      throw .sql(.invalidParameterValue, "channel name too long")
    }
    guard payload.utf8.count <= Self.payloadSizeMax else {
      throw .sql(.invalidParameterValue, "payload string too long")
    }
    guard let transaction = session.transaction else { return }
    transaction.hasNotified = true

    transaction.notifications.append(
      Notification(channel: channel, payload: payload, subtransaction: transaction.writerID))
  }

  /// Delivers a committed transaction's notifications to all listening sessions.
  func deliver(of transaction: Transaction, from process: Int) {
    // As in PostgreSQL, duplicate notifications within a transaction are delivered once.
    var sent: Set<[[UInt8]]> = []
    for notification in transaction.notifications
    where transaction.liveIDs.contains(notification.subtransaction) {
      let key = [notification.channel, notification.payload].map { Array($0.utf8) }
      guard sent.insert(key).inserted else { continue }
      let push = Push.record([
        "channel": .text(notification.channel), "payload": .text(notification.payload),
        "process": .int64(Int64(process)),
      ])
      for other in session.engine.sessions
      where other.databaseID == session.databaseID
        && other.notifications.channels.contains(notification.channel)
      {
        session.engine.events.append(push, to: other.name)
      }
    }
  }
}

extension SessionAccess {
  func notify(_ channel: String, payload: String) throws(EngineError) {
    try session.notifications.notify(channel, payload: payload)
  }

  var channels: [String] { session.notifications.channels }
}

/// The SQL functions for LISTEN and NOTIFY.
enum NotificationFunctions {
  static let functions: [FunctionDefinition] = [
    systemFunction("pg_notify(text, text) void", strict: false, .volatile) {
      a, session, _ throws(EngineError) in
      let words = a.map { value -> String in
        if case .text(let bytes) = value { String(decoding: bytes, as: UTF8.self) } else { "" }
      }
      try session.access.notify(words[0], payload: words[1])
      return .text("")
    },
    systemSetFunction("pg_listening_channels() setof text", .stable) { _, session, _ in
      ListProducer(session.access.channels.map { [.text($0)] })
    },
    function("pg_notification_queue_usage() float8", .volatile) { _, _ in .double(0) },
  ]
}
