/// What a typed command means for the screen.
enum ScreenUse {
  /// It begins a step, which clears the marks of the last one and closes a playback.
  case step
  /// It begins a step whose result a cluster's pane shows, so that its text needs no room.
  case clusterStep
  /// The same, but it moves through a playback instead of closing it.
  case timeControl
  /// It changes only the display, so the last statement's changes stay marked.
  case display
  /// The same, and a picture of the screen omits it.
  case unseen
}

extension Action {
  var screenUse: ScreenUse {
    if let onScreen { return onScreen }
    return controlsPlayback ? .timeControl : effect == .settings ? .display : .step
  }

  var controlsPlayback: Bool { effect == .time(.play) || recording == .lineUnlessPlayback }
}

/// What a command means for a lesson. It is declared, not derived from an ``Effect``, because
/// solutions and hand-ins are classified without a workbench in which to parse their arguments.
package enum LessonUse: Sendable {
  /// It may change the learner's data, and is a part of an answer.
  case change
  /// A change whose output, the table of nodes, repeats the cluster's pane.
  case nodeChange
  /// It returns to an earlier state.
  case goingBack
  /// It changes no data, but can be an answer.
  case observation
  /// It only shows state, and is never an answer.
  case inspection
  /// An inspection of the view that its arguments name.
  case view

  /// Any text that is not a command is a change.
  package init(of line: String) { self = MetaCommand.named(by: line)?.inLesson ?? .change }
}
