/// What a function of the library, or of the host, does.
public typealias NativeFunction = (Invocation) throws(ScriptFault) -> ScriptValue

/// A call, as a native function sees it.
public struct Invocation {
  public let realm: Realm
  public let this: ScriptValue
  public let arguments: [ScriptValue]
  /// The class behind `new`; nil for a plain call.
  public let newTarget: ScriptObject?

  public init(
    realm: Realm, this: ScriptValue, arguments: [ScriptValue], newTarget: ScriptObject? = nil
  ) {
    self.realm = realm
    self.this = this
    self.arguments = arguments
    self.newTarget = newTarget
  }

  /// An argument; `undefined` where there is none. A shared string is copied.
  public subscript(index: Int) -> ScriptValue {
    guard index < arguments.count else { return .undefined }
    guard case .sharedString(let text) = arguments[index] else { return arguments[index].present }
    realm.takenBytes &+= text.sizeBytes
    return .string(text.text)
  }

  /// An argument that the function only stores or passes on, so a shared string stays shared.
  subscript(shared index: Int) -> ScriptValue {
    index < arguments.count ? arguments[index].present : .undefined
  }

  public var count: Int { arguments.count }
}

/// A function: of the script, of the library, or another one with some arguments given.
public final class ScriptFunction {
  enum Kind {
    case script(FunctionCode)
    case native(NativeFunction)
    case bound(ScriptObject, this: ScriptValue, [ScriptValue])
  }

  public let name: String
  /// How many arguments it expects.
  let parameterCount: Int
  let kind: Kind
  /// Where it was made.
  private(set) var scope: Scope?
  /// Of a class: what a new object gets before the constructor's body runs, each with the function
  /// that makes its value.
  var fields: [(key: PropertyKey, value: ScriptObject?)] = []
  /// `new` works with it.
  let isConstructor: Bool

  init(
    name: String, parameterCount: Int = 0, _ kind: Kind, scope: Scope? = nil,
    isConstructor: Bool = false
  ) {
    self.name = name
    self.parameterCount = parameterCount
    self.kind = kind
    self.scope = scope
    self.isConstructor = isConstructor
    scope?.holderCount += 1
  }

  deinit { scope?.holderCount -= 1 }

  /// What was written makes the same function anywhere: it keeps no variables of others.
  public var isAlone: Bool {
    guard case .script(let code) = kind, scope?.parent == nil, scope?.count == 1 else {
      return false
    }
    if case .constructor = code.form { return false }
    if case .method = code.form { return false }
    return true
  }

  /// Gives up its scope; only while it is let go of.
  func takeScope() -> Scope? {
    scope?.holderCount -= 1
    defer { scope = nil }
    return scope
  }
}

/// Where a call keeps what no parameter or variable is; nil where the function does not ask for it.
struct SpecialSlots {
  var newTarget: Int?
  /// The function itself, by the name that it has for itself.
  var callee: Int?
  var arguments: Int?
}

/// A function of the script, made ready to run.
final class FunctionCode {
  typealias Evaluation = (Scope) throws(ScriptFault) -> ScriptValue
  typealias Execution = (Scope) throws(ScriptFault) -> Completion
  typealias Preparation = (Scope, [ScriptValue]) throws(ScriptFault) -> Void

  enum Body {
    /// `x => x + 1`
    case value(Evaluation)
    case statements(Execution)
    case generator(Resumable)
  }

  let name: String
  let form: FunctionSyntax.Form
  let isAsynchronous: Bool
  let isGenerator: Bool
  let parameterCount: Int
  let slotCount: Int
  /// Parameters that are plain names: arguments go straight into the slots behind `this`.
  let plainCount: Int
  /// Takes the other parameters out of all arguments; nil if all are plain.
  let prepare: Preparation?
  let slots: SpecialSlots
  let body: Body
  let hasFunctions: Bool
  let source: String

  /// Nothing but plain names wants the arguments.
  let takesPlainArguments: Bool

  init(
    _ syntax: FunctionSyntax, slotCount: Int, plainCount: Int, prepare: Preparation?,
    slots: SpecialSlots, body: Body, source: String
  ) {
    name = syntax.name
    form = syntax.form
    isAsynchronous = syntax.isAsynchronous
    isGenerator = syntax.isGenerator
    parameterCount =
      syntax.parameters.firstIndex { if case .defaulted = $0 { true } else { false } }
      ?? syntax.parameters.count
    self.slotCount = slotCount
    self.plainCount = plainCount
    self.prepare = prepare
    self.slots = slots
    self.body = body
    hasFunctions = syntax.body.hasFunctions
    self.source = source
    let isClass = if case .constructor = syntax.form { true } else { false }
    takesPlainArguments =
      prepare == nil && slots.callee == nil && slots.arguments == nil && !isClass
  }
}

/// How a statement ended.
enum Completion {
  case normal
  /// `break` and `continue`, with the number of the loop's label; 0 means the innermost loop.
  case breaking(Int)
  case continuing(Int)
  /// The value is in ``Realm/returned``.
  case returning
}
