import EngineAPI
import JavaScript

/// Server-side JavaScript for `$where`, `$function` and `$accumulator`. It runs in a realm without
/// `db`.
final class ServerScripts {
  private unowned let engine: DocumentEngine
  private lazy var shell = Shell(serverOf: engine)

  init(_ engine: DocumentEngine) { self.engine = engine }

  /// Compiles a function, or a `$where` shorthand such as `this.a > 1` or `return this.a > 1`.
  func run(_ source: String) throws(EngineError) -> ScriptFunction {
    let shell = shell
    let function = try compile(source, shell)
    return { this, arguments throws(EngineError) in
      defer { shell.openedDocuments = [:] }
      do throws(ScriptError) {
        var values: [ScriptValue] = []
        for argument in arguments { values.append(try shell.script(argument)) }
        return try shell.bson(
          try shell.realm.call(function, this: try shell.script(this), values))
      } catch {
        throw Self.failure(shell.realm.uncaught(error))
      }
    }
  }

  private func compile(_ source: String, _ shell: Shell) throws(EngineError) -> ScriptValue {
    let text = String(
      source.drop(while: \.isWhitespace).trimmingSuffix { $0.isWhitespace || $0 == ";" })
    var failure: EngineError?
    for form in ["(\(text)\n)", "(function() { return \(text)\n})", "(function() {\(text)\n})"] {
      do throws(EngineError) {
        let value = try shell.realm.run(Array(form.utf8))
        if case .object(let object) = value, object.isCallable { return value }
      } catch {
        failure = failure ?? error
      }
    }
    throw Self.failure(
      failure ?? EngineError("SyntaxError", .syntax, "the value is not a function"))
  }

  private static func failure(_ error: EngineError) -> EngineError {
    if error.category == .interrupted { return error }
    return EngineError(
      "JSInterpreterFailure", .usage, "\(error.code): \(error.message)", hint: error.hint)
  }
}
