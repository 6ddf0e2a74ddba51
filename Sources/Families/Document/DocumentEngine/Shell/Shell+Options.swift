import EngineAPI
import JavaScript

/// The options of shell methods. A method passes them on to its command, which rejects unknown
/// ones, or reads them itself through ``Options``.
extension Shell {
  /// The fields of an argument with options; none if the argument is absent.
  func options(_ value: ScriptValue) throws(ScriptError) -> BSONDocument {
    if value.isNullish { return [:] }
    guard case .object(let object) = value, !object.isArray, !object.isCallable else {
      throw invalidInputError("the options must be an object, not \(try realm.inspected(value))")
    }
    return try document(object)
  }

  /// Passes options on to a command.
  func add(_ options: ScriptValue, to command: inout BSONDocument) throws(ScriptError) {
    guard !options.isNullish else { return }
    add(try self.options(options), to: &command)
  }

  /// Translates the options that drivers spell differently from commands.
  func add(_ options: BSONDocument, to command: inout BSONDocument) {
    for (name, value) in options {
      switch (name, value) {
      case ("readPreference", .string): command.set("$readPreference", ["mode": value])
      case ("readPreference", _): command.set("$readPreference", value)
      case ("readConcern", .string): command.set(name, ["level": value])
      case ("writeConcern", .string), ("writeConcern", .int32): command.set(name, ["w": value])
      default: command.set(name, value)
      }
    }
  }

  /// Adds an argument that is a write concern, if there is one.
  func add(writeConcern: ScriptValue, to command: inout BSONDocument) throws(ScriptError) {
    guard !writeConcern.isNullish else { return }
    let given = try options(writeConcern)
    add(given["writeConcern"] == nil ? ["writeConcern": .document(given)] : given, to: &command)
  }

  /// Reads options that the shell handles itself, and refuses all others.
  func read<Result>(
    _ value: ScriptValue, of method: String, _ body: (Options) throws(EngineError) -> Result
  ) throws(ScriptError) -> Result {
    let document = try options(value)
    do throws(EngineError) { return try Options.read(document, of: method, body) } catch {
      throw scriptError(error, named: "MongoshInvalidInputError")
    }
  }
}
