/// A statement in a form that can stop at an `await` or a `yield`, and continue later.
///
/// Only statements that contain one need their own case. All others run as ordinary closures.
indirect enum Resumable {
  typealias Evaluation = FunctionCode.Evaluation

  struct Loop {
    /// The test, which ends the loop as `break` does, then the body and the update.
    var parts: [Resumable]
    var labels: [Int]
    /// True for a `do … while` loop.
    var startsWithBody = false
    /// Whether each iteration runs in a copy of the scope, because closures may capture its
    /// variables.
    var copiesScope = false
  }

  /// A `for … of` or `for … in` loop. The body reads each value from ``Realm/returned``.
  struct Iteration {
    var start: (Scope) throws(ScriptError) -> ScriptIterator
    var body: Resumable
    var labels: [Int]
    var isAsynchronous: Bool
  }

  case plain(FunctionCode.Execution)
  /// `await`, `yield` and `yield*` leave their result in ``Realm/returned``.
  case awaiting(Evaluation, ScriptPosition)
  case yield(Evaluation)
  case delegating(Evaluation)
  case sequence([Resumable])
  case scoped(ScopeLayout, Resumable)
  /// Runs the parts from the chosen one on, or only that one.
  case choice((Scope) throws(ScriptError) -> Int, [Resumable], fallsThrough: Bool)
  case loop(Loop)
  case each(Iteration)
  /// A `try` statement. The handler reads the exception from ``Realm/returned``.
  case trying(Resumable, handler: Resumable?, finally: Resumable?)
  /// Completes normally after a `break` with this label; label 0 denotes a `switch`.
  case breakable(Int, Resumable)

  static func effect(_ run: @escaping (Scope) throws(ScriptError) -> Void) -> Resumable {
    .plain { scope throws(ScriptError) in
      try run(scope)
      return .normal
    }
  }

  static func storing(_ evaluate: @escaping Evaluation, in slot: Int) -> Resumable {
    .effect { scope throws(ScriptError) in scope.values[slot] = try evaluate(scope) }
  }

  static func when(
    _ test: @escaping Compiler.Test, _ steps: [Resumable], otherwise: [Resumable] = []
  )
    -> Resumable
  {
    .choice(
      { scope throws(ScriptError) in try test(scope) ? 0 : 1 }, [.all(steps), .all(otherwise)],
      fallsThrough: false)
  }

  /// A sequence without nested sequences, each of which would take a frame when it is suspended.
  static func all(_ steps: [Resumable]) -> Resumable {
    var flat: [Resumable] = []
    for step in steps {
      if case .sequence(let inner) = step { flat += inner } else { flat.append(step) }
    }
    return flat.count == 1 ? flat[0] : .sequence(flat)
  }
}
