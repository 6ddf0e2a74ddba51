import EngineAPI

/// Scripts as a whole.
extension Realm {
  /// Runs a script and gives the value of its last statement.
  /// - Throws: what was thrown and not caught, with its place in the text.
  public func run(_ text: [UInt8]) throws(EngineError) -> ScriptValue {
    begin()
    let number = textCount
    defer {
      (thrown, returned, completion) = (.undefined, .undefined, .undefined)
      dropJobs()
    }
    do throws(ScriptFault) {
      let value = try settled(try evaluate(text))
      try runJobs()
      if let reason = takeRejection() { throw throwing(reason) }
      return value.present
    } catch {
      throw engineError(error, textNumber: number)
    }
  }

  /// How many texts have run, those within others too.
  public var scriptCount: Int32 { textCount }

  /// The last statement ran what was compiled for another text.
  public var hasReused: Bool { reuse != nil }

  /// Runs a script within another one: `load()`.
  public func evaluate(_ text: [UInt8]) throws(ScriptFault) -> ScriptValue {
    let number = textCount
    textCount &+= 1
    let outer = (completion, shape)
    defer { (completion, shape) = outer }
    completion = .undefined
    let compiled: Result<CompiledScript, ScriptParser.Fault> =
      text.withUnsafeBufferPointer { text in
        let shape = literalReader.map { ScriptShape(text, $0) }
        self.shape = shape
        if let shape, shape.isWhole, let known = scripts[shape.bytes] {
          reuse = ScriptReuse(script: known, textNumber: number, dataRanges: shape.dataRanges)
          isStrict = false
          return .success(known)
        }
        do throws(ScriptParser.Fault) { return .success(try compile(text, number)) } catch {
          return .failure(error)
        }
      }
    switch compiled {
    case .success(let script):
      let scope = Scope(count: script.slotCount, parent: nil, realm: self)
      _ = try script.run(scope)
      scope.releaseOwnFunctions()
      return completion
    case .failure(let fault):
      place = ScriptPlace(textNumber: number, offset: Int32(clamping: fault.range.lowerBound))
      if fault.isTooDeep { throw rangeError(fault.message) }
      throw syntaxError(fault.message)
    }
  }

  private func compile(_ text: UnsafeBufferPointer<UInt8>, _ number: Int32)
    throws(ScriptParser.Fault) -> CompiledScript
  {
    // What reading a level takes of the stack, running it may take, too.
    let meter = StackMeter(sizeBytes: stackSizeBytes / 2)
    var parser = ScriptParser(text, stack: meter, literalReader, shape)
    var block = try parser.parseObjectAlone()
    if block == nil {
      parser = ScriptParser(text, stack: meter, literalReader, shape)
      block = try parser.parseScript()
    }
    let script = block ?? Block(statements: [], hasFunctions: false)
    isStrict =
      if case .expression(let first)? = script.statements.first?.kind,
        case .string("use strict") = first.kind
      { true } else { false }
    // Names that are declared, and functions, belong to one text.
    let isPlain = parser.functionCount == 0 && script.statements.allSatisfy(\.isExpression)
    let places = isPlain ? shape?.dataRanges ?? [] : []
    let compiler = Compiler(self, text, textNumber: number, stack: meter, dataRanges: places)
    let (run, slotCount) = try compiler.script(script)
    let made = CompiledScript(
      run: run, slotCount: slotCount, textNumber: number, dataRanges: places)
    if let shape, shape.isWhole, !places.isEmpty, compiler.usedData.count == places.count {
      if scripts.count == Self.scriptCountMax { scripts = [:] }
      scripts[shape.bytes] = made
    }
    return made
  }

  /// What a fault outside of ``run(_:)`` means.
  public func uncaught(_ fault: ScriptFault) -> EngineError {
    engineError(fault, textNumber: ScriptPlace.nowhere.textNumber)
  }

  /// An error as the workbench shows it.
  private func engineError(_ fault: ScriptFault, textNumber: Int32) -> EngineError {
    if case .ended(let error) = fault { return error }
    let value = thrown
    guard case .object(let object) = value, case .error(let origin) = object.content else {
      let text = (try? line(of: [value])) ?? "an object"
      return EngineError("Uncaught", .usage, text)
    }
    let name = (try? text(of: try get(object, "name"))) ?? "Error"
    let message = (try? text(of: try get(object, "message"))) ?? ""
    var error =
      origin.error ?? EngineError(name, name == "SyntaxError" ? .syntax : .usage, message)
    if !message.isEmpty { error.message = message }
    if error.span == nil, textNumber >= 0, let offset = offset(of: origin.place, in: textNumber) {
      error.span = SourceSpan(offset..<offset + 1)
    }
    return error
  }

  /// nil if a place lies in another text.
  private func offset(of place: ScriptPlace, in textNumber: Int32) -> Int? {
    if place.textNumber == textNumber { return Int(place.offset) }
    guard let reuse, reuse.textNumber == textNumber, reuse.script.textNumber == place.textNumber
    else { return nil }
    return reuse.offset(of: Int(place.offset))
  }

  /// Why a host's function did not do what it was asked: an error that scripts can catch.
  public func throwing(_ error: EngineError, named name: String) -> ScriptFault {
    if error.category == .interrupted { return .ended(error) }
    return throwing(.object(self.error(name, error.message, origin: error)))
  }
}

extension ScriptParser {
  /// A script that is an object and nothing else: `{a: 1}` typed at a prompt. nil if it is none.
  fileprivate mutating func parseObjectAlone() throws(Fault) -> Block? {
    guard isSign(.openBrace) else { return nil }
    do throws(Fault) {
      let start = token.range.lowerBound
      let value = try parseExpression()
      _ = skip(.semicolon)
      guard token.kind == .end else { return nil }
      return Block(
        statements: [Statement(kind: .expression(value), start: start)], hasFunctions: true)
    } catch {
      if error.isTooDeep { throw error }
      return nil
    }
  }
}
