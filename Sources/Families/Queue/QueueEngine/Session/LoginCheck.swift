import EngineAPI

/// Checks a password without opening a connection. AMQP authenticates a client two steps before the
/// client names its virtual host.
package enum LoginCheck {
  private static let command = Array("session.authenticate".utf8)

  /// The words for a session's `peek(words:)`, whose result is a Boolean.
  package static func words(user: String, password: String) -> [[UInt8]] {
    [command, Array(user.utf8), Array(password.utf8)]
  }

  /// - Returns: nil if the words are not a login check.
  static func result(of words: [[UInt8]], at broker: Broker) -> Outcome? {
    guard words.count == 3, words[0] == command else { return nil }
    let (user, password) = (ShortString.text(of: words[1]), ShortString.text(of: words[2]))
    return .value(.boolean(broker.metadata.accepts(password: password, of: user)))
  }

  package static func refusal(mechanism: String) -> EngineError {
    var error = EngineError.amqp(
      .accessRefused,
      "Login was refused using authentication mechanism \(mechanism). For details see the broker "
        + "logfile.",
      hint: "connection.open user=… password=…")
    // The client has no channel yet.
    error.scope = .connection
    return error
  }
}
