import EngineAPI

/// A world of its own for scripts: global names, the library's prototypes, and what runs in it.
///
///     text ─► parser ─► compiler ─► closures ─► run(…) ─► value, or an EngineError
///                                       │
///                                       └─► host objects: collections, cursors, BSON values
///
/// Invariants:
/// 1. Nothing waits. A promise that nothing in the script settles is an error that says so.
/// 2. Every loop and every call polls the budget (``step()``), and objects that are made count as
///    memory taken (``take(bytes:)``).
/// 3. Objects refer to their realm by nothing: it outlives all code that runs in it.
public final class Realm {
  /// Between two polls of the budget.
  private static let pollStepCount = 1024
  static let textLengthMax = 0x1FFF_FFE8
  /// About 2^20 bits, the limit of the JavaScript engine in MongoDB's server.
  static let bigIntegerDigitCountMax = 315_654
  /// Beyond so many compiled scripts all are forgotten.
  static let scriptCountMax = 64

  /// A global name.
  final class Variable {
    var value: ScriptValue
    var isConstant = false
    /// The text that declared it last.
    var textNumber: Int32 = -1

    init(_ value: ScriptValue) { self.value = value }
  }

  public let budget: StatementBudget
  public let time: any TimeSource
  /// Gives each statement that asks for randomness a seed.
  private let makeSeed: () -> UInt64
  private var generator: SeededRandom?
  /// How long the statement has slept under a virtual clock.
  var sleptMilliseconds: Int64 = 0
  /// Is told the real time that has passed within the statement, whenever a script reads it.
  public var noteElapsed: ((Int64) -> Void)?
  let stackSizeBytes: Int
  var stack: StackMeter

  /// What was thrown last, for whoever catches it.
  public internal(set) var thrown = ScriptValue.undefined
  /// The script began with `'use strict'`: what can't be set is an error.
  var isStrict = false
  /// What the function that just ended gave.
  var returned = ScriptValue.undefined
  /// The value of the last statement that has one.
  var completion = ScriptValue.undefined
  /// The call that runs, for errors.
  var place = ScriptPlace.nowhere
  var textCount: Int32 = 0

  private var stepCount = 0
  /// Memory taken since the last poll.
  var takenBytes = 0

  var globals: [String: Variable] = [:]
  /// What was compiled, by its shape.
  var scripts: [[UInt8]: CompiledScript] = [:]
  /// The shape of the script that runs, with its data.
  var shape: ScriptShape?
  /// The statement runs a script that was compiled for another text.
  var reuse: ScriptReuse?
  /// Dates are shown as MongoDB writes them: `ISODate(…)`.
  public var showsDatesAsCalls = false
  /// Reads literals that are data and nothing else into the host's own form.
  public var literalReader: (any LiteralReader)?
  /// Names that the host makes when they are first used.
  public var makeGlobal: ((String) throws(ScriptFault) -> ScriptValue?)?
  /// Those names, for completion and hints.
  public var hostNames: [String] = []
  /// What was written since it was last taken.
  public private(set) var output = ""
  /// Work that promises have put off to the end of the statement.
  var jobs: [Job] = []
  var jobsDone = 0
  /// Promises that were rejected, as far as nobody had looked.
  var rejections: [(promise: ScriptPromise, reason: ScriptValue)] = []

  let noKeys = KeyList()
  public let objectPrototype: ScriptObject
  public let functionPrototype: ScriptObject
  var prototypes: [Intrinsic: ScriptObject] = [:]
  lazy var arrayPrototype = prototype(.array)
  let iteratorSymbol = ScriptSymbol("Symbol.iterator")
  let asyncIteratorSymbol = ScriptSymbol("Symbol.asyncIterator")
  var symbols: [String: ScriptSymbol] = [:]

  public init(
    budget: StatementBudget, time: any TimeSource, stackSizeBytes: Int,
    makeSeed: @escaping () -> UInt64
  ) {
    self.budget = budget
    self.time = time
    self.makeSeed = makeSeed
    self.stackSizeBytes = stackSizeBytes
    stack = StackMeter(sizeBytes: stackSizeBytes)
    objectPrototype = ScriptObject(keys: noKeys, prototype: nil)
    functionPrototype = ScriptObject(keys: noKeys, prototype: objectPrototype)
    addObjectMethods()
    addFunctionMethods()
  }

  deinit {
    // Prototypes and constructors hold each other.
    var all = prototypes.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value)
    all += [objectPrototype, functionPrototype]
    for variable in globals.values {
      if case .object(let object) = variable.value { all.append(object) }
      variable.value = .undefined
    }
    for object in all where object.deferred == nil {
      object.values = object.values.map { _ in .undefined }
    }
  }

  /// The next draw of `Math.random`.
  func nextRandom() -> UInt64 {
    var current = generator ?? SeededRandom(seed: makeSeed())
    defer { generator = current }
    return current.next()
  }

  /// A new statement begins: how deep it may go, and what it draws, is its own.
  func begin() {
    stack = StackMeter(sizeBytes: stackSizeBytes)
    generator = nil
    sleptMilliseconds = 0
    reuse = nil
  }

  // What a script may use up.

  /// Counts a turn of a loop or a call.
  @inline(__always)
  func step() throws(ScriptFault) {
    stepCount &+= 1
    if stepCount & (Self.pollStepCount - 1) == 0 { try poll(taking: takenBytes) }
  }

  /// Calls a function of the library. One such call may take as long as its arguments are large,
  /// so each one looks for an interrupt, and a string that it returns counts as memory taken.
  @inline(__always)
  func run(native: NativeFunction, _ call: Invocation) throws(ScriptFault) -> ScriptValue {
    if budget.interrupt.isSet { try poll(taking: takenBytes) }
    try checkDepth()
    let result = try native(call)
    if case .string(let text) = result { try checkTextLength(text.utf8.count) }
    return result
  }

  /// Counts elements that are about to be appended. A full array moves to twice its memory.
  @inline(__always)
  func makeRoom(for count: Int, in elements: [ScriptValue]) throws(ScriptFault) {
    try makeRoom(for: count, in: ElementList(elements))
  }

  @inline(__always)
  func makeRoom(for count: Int, in elements: ElementList) throws(ScriptFault) {
    let needed = elements.count + count
    try take(bytes: 24 * (needed > elements.capacity ? 2 * needed : count))
  }

  /// Appends to a string that is being built.
  func append(_ piece: String, to text: inout String) throws(ScriptFault) {
    try checkGrowth(from: text.utf8.count, by: piece.utf8.count)
    text += piece
  }

  /// Checks that a string that is being built may grow.
  func checkGrowth(from count: Int, by added: Int) throws(ScriptFault) {
    try step()
    // A string that grows may be copied as a whole.
    if count >> 20 != (count + added) >> 20 { try checkTextLength(count + added) }
  }

  /// Counts memory that is about to be taken.
  @inline(__always)
  public func take(bytes count: Int) throws(ScriptFault) {
    takenBytes &+= count
    if takenBytes >= StatementBudget.batchSizeBytes { try poll(taking: takenBytes) }
  }

  func poll(taking sizeBytes: Int) throws(ScriptFault) {
    takenBytes = 0
    guard let stop = budget.poll(taking: sizeBytes) else { return }
    switch stop {
    case .interrupted(.statementTimeout):
      throw .ended(
        EngineError("MaxTimeMSExpired", .interrupted, "operation exceeded time limit"))
    case .interrupted: throw .ended(.interrupted())
    case .memory(let wanted, let free):
      throw .ended(
        EngineError(
          "ExceededMemoryLimit", .limit,
          "the script needs more memory than is available (\(wanted) bytes requested, \(free) free)"
        ))
    }
  }

  /// Asked before anything goes one level down.
  @inline(__always)
  public func checkDepth() throws(ScriptFault) {
    if stack.isExhausted { throw rangeError("Maximum call stack size exceeded") }
  }

  // Names.

  func variable(_ name: String) throws(ScriptFault) -> Variable? {
    if let known = globals[name] { return known }
    var value = try makeGlobal?(name)
    if value == nil { value = standardGlobal(name) }
    guard let value else { return nil }
    let variable = Variable(value)
    globals[name] = variable
    return variable
  }

  /// Sets a name for all scripts.
  public func setGlobal(_ name: String, _ value: ScriptValue) {
    if let known = globals[name] { known.value = value } else { globals[name] = Variable(value) }
  }

  /// The value of a global name; nil if there is none.
  public func global(_ name: String) throws(ScriptFault) -> ScriptValue? {
    try variable(name)?.value
  }

  /// What scripts have declared or set, by name.
  public var ownVariables: [(name: String, value: ScriptValue)] {
    globals.filter { $0.value.textNumber >= 0 }.sorted { $0.key < $1.key }
      .map { ($0.key, $0.value.value) }
  }

  /// Sets a variable as if a script had.
  public func setOwnVariable(_ name: String, _ value: ScriptValue) {
    setGlobal(name, value)
    globals[name]?.textNumber = 0
  }

  // Output.

  /// Adds a line to what the script writes.
  public func write(line: String) throws(ScriptFault) {
    try take(bytes: line.utf8.count + 1)
    output += line
    output += "\n"
  }

  /// What was written; the next line begins anew.
  public func takeOutput() -> String {
    defer { output = "" }
    return output
  }
}
