/// What a command does. Everything that depends on that is decided here, by exhaustive switches.
///
/// | Effect       | In a comparison | In a race | On a real server |
/// |--------------|-----------------|-----------|------------------|
/// | `display`    | console         | yes       | yes              |
/// | `settings`   | console         | yes       | yes              |
/// | `script`     | console         | no        | yes              |
/// | `experiment` | console         | no        | yes              |
/// | `reads`      | each side       | no        | yes              |
/// | `session`    | refused         | no        | yes              |
/// | `files`      | refused         | no        | yes              |
/// | `storage`    | refused         | no        | no               |
/// | `data`       | a step          | no        | if declared      |
/// | `fault`      | a step          | no        | no               |
/// | `time`       | each side       | no        | clock and play   |
package enum Effect: Equatable, Sendable {
  /// Shows something that does not depend on the data, as `\help` does.
  case display
  /// Changes how the console shows things, as `\format` does.
  case settings
  /// Changes what later lines mean, or runs further lines, as `\set` and `\run` do.
  case script
  /// Runs on copies and reaches a verdict, as `\race` does.
  case experiment
  /// Shows an engine's data or state, as `\view` does.
  case reads
  /// Concerns the user's own connection or prompt, as `\connect` does.
  case session
  /// Writes or deletes files, as `\export` does.
  case files
  /// Changes where the data is kept, as `\open` and `\topology` do.
  case storage
  /// Changes data or sessions, as `\import` does.
  case data(onServer: Bool)
  /// Disturbs or maintains an engine, as `\stop` and `\compact` do. A correct one keeps its data.
  case fault
  case time(Move)

  /// A move on the timeline.
  package enum Move: Equatable, Sendable {
    /// Time passes, which is a step.
    case clock
    /// Starts, stops or adjusts playing, whose time is recorded as it passes.
    case play
    case back(Distance)
    case forward(Distance)
  }

  /// How far a move goes.
  package enum Distance: Equatable, Sendable {
    /// Over steps that have changed something. Only a comparison takes more than one.
    case changes(Int)
    case steps(Int)
    /// To the next event of a cluster.
    case event
  }

  /// Whether it runs as usual among the statements of a race or of a refused block.
  package var runsInsideBlocks: Bool {
    switch self {
    case .display, .settings: true
    case .script, .experiment, .reads, .session, .files, .storage, .data, .fault, .time: false
    }
  }

  var isAllowedOnServer: Bool {
    switch self {
    case .display, .settings, .script, .experiment, .reads, .session, .files: true
    case .time(.clock), .time(.play): true
    case .data(let onServer): onServer
    case .storage, .fault, .time(.back), .time(.forward): false
    }
  }

  var destination: ComparedCommand.Destination {
    switch self {
    case .display, .settings, .script, .experiment: .console
    case .reads, .time(.play), .time(.back), .time(.forward): .sides
    case .data, .fault, .time(.clock): .step
    case .session, .files, .storage: .refused
    }
  }

  /// Whether the clock stands still meanwhile, so that a replay can give it the same time.
  var pinsClock: Bool {
    switch self {
    case .display, .settings, .script, .session: false
    case .experiment, .reads, .files, .storage, .data, .fault, .time: true
    }
  }

  /// Whether its one-line message is a result, which `\o` takes.
  var hasResult: Bool {
    switch self {
    case .settings, .script, .experiment: false
    case .display, .reads, .session, .files, .storage, .data, .fault, .time: true
    }
  }

  /// Whether any console can run it, because it neither uses nor changes a console's state.
  var leavesConsoleUnchanged: Bool {
    switch self {
    case .display, .reads, .fault, .time(.clock): true
    case .settings, .script, .experiment, .session, .files, .storage, .data: false
    case .time(.play), .time(.back), .time(.forward): false
    }
  }

  /// Whether the statements that it sends are one step, under its own name. The other commands send
  /// none, run the user's statements, or arrange their steps themselves.
  var isOneStep: Bool {
    switch self {
    case .files, .data(onServer: true): true
    case .display, .settings, .script, .experiment, .reads, .session, .storage: false
    case .data(onServer: false), .fault, .time: false
    }
  }

  /// Whether an engine may be replaced by one that has the sessions of former clients.
  var restoresSessions: Bool {
    switch self {
    case .storage, .data, .time(.play), .time(.back), .time(.forward): true
    case .display, .settings, .script, .experiment, .reads, .session, .files, .fault: false
    case .time(.clock): false
    }
  }
}
