/// A statement of a generator function, in a form that can stop at a `yield` and continue later.
///
/// Only statements that contain a `yield` need their own case. All others run as ordinary closures.
indirect enum Resumable {
  typealias Evaluation = FunctionCode.Evaluation

  struct Loop {
    var test: (Scope) throws(ScriptError) -> Bool
    var step: Evaluation?
    var body: Resumable
    var labels: [Int]
    /// True for a `do … while` loop.
    var startsWithBody = false
    /// Whether each iteration runs in a copy of the scope, because closures may capture its
    /// variables.
    var copiesScope = false
  }

  case plain(FunctionCode.Execution)
  /// Leaves the value that the caller sends, or the result of `yield*`, in ``Realm/returned``.
  case yield(Evaluation?, isDelegating: Bool)
  case sequence([Resumable])
  case scoped(ScopeLayout, Resumable)
  /// Runs the parts from the chosen one on, or only that one.
  case choice((Scope) throws(ScriptError) -> Int, [Resumable], fallsThrough: Bool)
  case loop(Loop)
  /// A `for … of` or `for … in` loop. The body reads each value from ``Realm/returned``.
  case each((Scope) throws(ScriptError) -> ScriptIterator, body: Resumable, labels: [Int])
  /// A `try` statement. The handler reads the exception from ``Realm/returned``.
  case trying(Resumable, handler: Resumable?, finally: Resumable?)
  /// Completes normally after a `break` with this label; label 0 denotes a `switch`.
  case breakable(Int, Resumable)
}
