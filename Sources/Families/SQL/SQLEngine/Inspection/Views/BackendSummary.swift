import EngineAPI

/// The client behind a name in the lock views of a real server.
struct BackendSummary: Equatable, Sendable {
  var session: String
  var process: Int
  /// `application_name`
  var application: String
  /// Empty if the user may not see it.
  var state: String
  /// The running statement, or the last one of an idle backend. It has no password.
  var query: String
}

extension [BackendSummary] {
  /// A line for each backend, to go under a view's own figure; none for the built-in engine.
  var figures: [Figure] {
    let notes = map { backend -> FigureNote in
      let application = backend.application.isEmpty ? "no application name" : backend.application
      let activity =
        backend.state.isEmpty
        ? "its query is hidden" : backend.state == "active" ? "runs" : "\(backend.state), last ran"
      return FigureNote(
        backend.session, "\(application, .accent) \(activity, .dim) \(backend.query)")
    }
    return isEmpty ? [] : [.notes(notes)]
  }
}
