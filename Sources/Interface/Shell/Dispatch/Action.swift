import EngineAPI

/// A command with its arguments: what it will do, stated before it does it.
///
/// It holds typed values and no engine, so a comparison can run the same action on each side.
package struct Action {
  /// The engines that a command uses.
  enum Needs {
    /// It does the same in every family and session.
    case noEngine
    /// It waits for the engine that it uses, so it may start while a client's statement is paused.
    case oneEngine
    /// It starts when no statement is paused.
    case allEngines
  }

  /// What the effect is on. That decides whether a real server is in the way.
  enum Subject: Equatable {
    /// Nil for the current one.
    case family(Int?)
    /// Something that a real server never is, such as a simulated cluster or a client's request.
    case builtIn
  }

  /// How the sitting's log keeps a command.
  enum Recording: Equatable {
    case line
    /// It serves the person at the prompt. What it runs is logged as if it had been typed.
    case omitted
    /// While a playback is shown, it only selects a frame.
    case lineUnlessPlayback
    /// A replay must not repeat it as it is.
    case directive(Directive)
  }

  package let effect: Effect
  let needs: Needs
  /// Set if it differs from that of the effect.
  var onScreen: ScreenUse?
  var subject = Subject.family(nil)
  var recording = Recording.line
  /// What a replay needs. A file counts if it exists.
  var inputs: [SittingLine.Dependency] = []
  var compared = ComparedCommand()
  let run: (CommandContext) throws(EngineError) -> Outcome?
}

/// What a comparison needs to know of a command, beyond its effect.
struct ComparedCommand {
  enum Destination: Equatable {
    /// At the user's console, as usual.
    case console
    /// On every side. It only shows something or moves through time, so it is not a step.
    case sides
    /// The same, but only while a file is compared. At the prompt, the panes do its job.
    case sidesOfFile
    /// On every side, as a step of the history.
    case step
    /// It selects this session on every side.
    case session(String)
    case refused
  }

  /// The sessions that a command closes.
  enum Closing: Equatable {
    case all
    /// Nil for the current one.
    case session(String?)
  }

  /// Set if it differs from that of the effect.
  var destination: Destination?
  /// What the checker's reference engine runs in its place. By default, that repeats a change of
  /// data, and ignores faults and time.
  var reference: String?
  var closes: Closing?
  /// Whether it discards the writes that are not synced.
  var cutsPower = false
  /// Whether only the sides of the addressed family can run it.
  var isInFamilyLanguage = false
  /// The load that it starts or stops.
  var load: LoadChange?
}
