import EngineAPI

/// Follows what a console does, as a lesson does to check the learner's input.
package protocol ConsoleObserver: AnyObject {
  func observe(_ event: ConsoleEvent)
}

/// An observer that calls a closure.
package final class EventHandler: ConsoleObserver {
  private let handle: (ConsoleEvent) -> Void

  package init(_ handle: @escaping (ConsoleEvent) -> Void) { self.handle = handle }

  package func observe(_ event: ConsoleEvent) { handle(event) }
}

/// An event that a console reports to its observers.
package enum ConsoleEvent {
  /// A statement or command is about to run in the session with this label.
  case started(String, label: String)
  /// It has returned no data, but only a tag such as `SET`.
  case tagged
  /// An engine has refused the statement with this error.
  case threw(EngineError)
  /// It has failed with this message.
  case failed(String)
  /// A script has a comment with this text.
  case comment(String)
  /// An experiment has come to this conclusion.
  case verdict(String)
  /// The result is complete, and the watched views follow.
  case willShowWatched
}
