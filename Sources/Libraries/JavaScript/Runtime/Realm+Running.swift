import EngineAPI

/// Compiles and runs whole scripts.
extension Realm {
  /// Runs a script and returns the value of its last statement.
  /// - Throws: an uncaught exception, with its position in the text.
  public func run(_ text: [UInt8]) throws(EngineError) -> ScriptValue {
    begin()
    let number = textCount
    defer {
      (thrown, returned, completion) = (.undefined, .undefined, .undefined)
      dropJobs()
    }
    do throws(ScriptError) {
      let value = try settled(try evaluate(text))
      try finishJobs()
      return value.present
    } catch {
      let failure = engineError(error, textNumber: number)
      guard case .thrown = error else { throw failure }
      // As in Node.js's REPL, the async functions that the script has started still continue.
      do throws(ScriptError) { try runJobs() } catch {
        if case .aborted(let reason) = error { throw reason }
      }
      throw failure
    }
  }

  /// Whether a text is a syntactically valid script.
  public static func parses(_ text: [UInt8], stack: StackMeter) -> Bool {
    text.withUnsafeBufferPointer { text in
      var (object, script) = (ScriptParser(text, stack: stack), ScriptParser(text, stack: stack))
      return (try? script.parseScript()) != nil || (try? object.parseBareObject()) != nil
    }
  }

  /// The number of scripts that have run, including nested ones.
  public var scriptCount: Int32 { textCount }

  /// Whether the last statement reused a cached script.
  public var hasReused: Bool { reuse != nil }

  /// Runs a script from within another one, as `load()` does.
  public func evaluate(_ text: [UInt8]) throws(ScriptError) -> ScriptValue {
    let number = textCount
    textCount &+= 1
    let outer = (completion, shape)
    defer { (completion, shape) = outer }
    completion = .undefined
    let compiled: Result<CompiledScript, ScriptParser.ParseError> =
      text.withUnsafeBufferPointer { text in
        let shape = literalReader.map { ScriptShape(text, $0) }
        self.shape = shape
        if let shape, shape.isComplete, let known = scripts[shape.bytes] {
          reuse = ScriptReuse(script: known, textNumber: number, literalRanges: shape.literalRanges)
          return .success(known)
        }
        do throws(ScriptParser.ParseError) { return .success(try compile(text, number)) } catch {
          return .failure(error)
        }
      }
    switch compiled {
    case .success(let script):
      let scope = Scope(count: script.slotCount, parent: nil, realm: self)
      _ = try script.run(scope)
      scope.releaseOwnFunctions()
      return completion
    case .failure(let error): throw throwing(error, in: number)
    }
  }

  func throwing(_ error: ScriptParser.ParseError, in number: Int32) -> ScriptError {
    position = ScriptPosition(textNumber: number, offset: Int32(clamping: error.range.lowerBound))
    return error.isTooDeep ? rangeError(error.message) : syntaxError(error.message)
  }

  func compile(_ text: UnsafeBufferPointer<UInt8>, _ number: Int32)
    throws(ScriptParser.ParseError) -> CompiledScript
  {
    // Parse with half the stack, because running a nesting level may need as much as parsing it.
    let meter = StackMeter(sizeBytes: stackSizeBytes / 2)
    var parser = ScriptParser(text, stack: meter, literalReader, shape)
    var block = try parser.parseBareObject()
    if block == nil {
      parser = ScriptParser(text, stack: meter, literalReader, shape)
      block = try parser.parseScript()
    }
    let script = block ?? Block(statements: [], hasFunctions: false)
    // Only scripts without declarations or functions can be reused for other source text.
    let isPlain = parser.functionCount == 0 && script.statements.allSatisfy(\.isExpression)
    let ranges = isPlain ? shape?.literalRanges ?? [] : []
    let compiler = Compiler(self, text, textNumber: number, stack: meter, literalRanges: ranges)
    let (run, slotCount) = try compiler.script(
      script, suspensionOffsets: parser.context.suspensionOffsets)
    let made = CompiledScript(
      run: run, slotCount: slotCount, textNumber: number, literalRanges: ranges)
    if let shape, shape.isComplete, !ranges.isEmpty, compiler.usedLiterals.count == ranges.count {
      if scripts.count == Self.scriptCountMax { scripts = [:] }
      scripts[shape.bytes] = made
    }
    return made
  }

  /// Converts an exception raised outside ``run(_:)`` to an engine error.
  public func uncaught(_ scriptError: ScriptError) -> EngineError {
    engineError(scriptError, textNumber: ScriptPosition.unknown.textNumber)
  }

  /// Converts a script error to the engine error that the workbench displays.
  private func engineError(_ scriptError: ScriptError, textNumber: Int32) -> EngineError {
    if case .aborted(let error) = scriptError { return error }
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
    if error.span == nil, textNumber >= 0, let offset = offset(of: origin.position, in: textNumber)
    {
      error.span = SourceSpan(offset..<offset + 1)
    }
    return error
  }

  /// The offset of a position in the given script's text; nil if it belongs to another script.
  private func offset(of position: ScriptPosition, in textNumber: Int32) -> Int? {
    if position.textNumber == textNumber { return Int(position.offset) }
    guard let reuse, reuse.textNumber == textNumber, reuse.script.textNumber == position.textNumber
    else { return nil }
    return reuse.offset(of: Int(position.offset))
  }

  /// Raises a host function's failure as an exception that scripts can catch. An interrupt cannot
  /// be caught.
  public func throwing(_ error: EngineError, named name: String) -> ScriptError {
    if error.category == .interrupted { return .aborted(error) }
    return throwing(.object(self.error(name, error.message, origin: error)))
  }
}

extension ScriptParser {
  /// Parses a script that is a single object literal, such as `{a: 1}` at a prompt; otherwise nil.
  fileprivate mutating func parseBareObject() throws(ParseError) -> Block? {
    guard isPunctuator(.openBrace) else { return nil }
    do throws(ParseError) {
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
