import EngineAPI
import JavaScript

/// The options of shell methods. A method passes them on to its command, which refuses unknown
/// ones, or reads them itself through ``Options``.
extension Shell {
  /// The fields of an argument with options; none if the argument is absent.
  func options(_ value: ScriptValue) throws(ScriptFault) -> BSONDocument {
    if value.isNothing { return [:] }
    guard case .object(let object) = value, !object.isArray, !object.isCallable else {
      throw invalid("the options must be an object, not \(try realm.inspected(value))")
    }
    return try document(object)
  }

  /// Reads options that the shell handles itself, and refuses all others.
  func read<Result>(
    _ value: ScriptValue, of method: String, _ body: (Options) throws(EngineError) -> Result
  ) throws(ScriptFault) -> Result {
    let document = try options(value)
    do throws(EngineError) { return try Options.read(document, of: method, body) } catch {
      throw refusal(error, named: "MongoshInvalidInputError")
    }
  }
}
