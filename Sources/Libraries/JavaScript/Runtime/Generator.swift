/// A call of a generator function, between its `yield`s.
///
/// At a `yield`, each enclosing statement saves its position on a stack while execution unwinds. To
/// resume, each restores its position, from the outermost in, until the `yield` is reached again.
///
/// **Source:** ECMA-262, "Generator Objects".
final class Generator {
  /// How the caller continues the generator: `next(value)`, `throw(value)` or `return(value)`.
  enum Request { case next, raise, finish }

  /// The position within one statement.
  struct Frame {
    var position = 0
    var scope: Scope?
    var iterator: ScriptIterator?
    /// For `finally`: how the statement will end, and its exception or returned value.
    var pending: (end: Completion?, value: ScriptValue) = (.normal, .undefined)
  }

  private enum State { case new, suspended, running, done }

  private let body: Resumable
  private(set) var scope: Scope?
  private(set) var frames: [Frame] = []
  private var state = State.new
  private var request = (kind: Request.next, value: ScriptValue.undefined)
  private var yielded = ScriptValue.undefined
  private unowned let realm: Realm

  init(_ body: Resumable, _ scope: Scope) {
    (self.body, self.scope, realm) = (body, scope, scope.realm)
    scope.referenceCount += 1
  }

  deinit { finish() }

  func finish() {
    scope?.referenceCount -= 1
    (state, scope, frames) = (.done, nil, [])
  }

  func resume(_ kind: Request, _ value: ScriptValue) throws(ScriptError)
    -> (value: ScriptValue, isDone: Bool)
  {
    if state == .running { throw realm.typeError("Generator is already running") }
    if state == .new, kind != .next { finish() }
    guard let scope else {
      if kind == .raise { throw realm.throwing(value) }
      return (kind == .finish ? value : .undefined, true)
    }
    (request, state) = ((kind, value), .running)
    defer { if state == .running { finish() } }
    guard let end = try run(body, scope) else {
      state = .suspended
      return (yielded, false)
    }
    if case .returning = end { return (realm.returned, true) }
    return (.undefined, true)
  }

  private func suspend(_ frame: Frame) -> Completion? {
    frames.append(frame)
    return nil
  }

  /// - Returns: nil if the statement stopped at a `yield`.
  private func run(_ statement: Resumable, _ scope: Scope) throws(ScriptError) -> Completion? {
    try realm.checkDepth()
    let saved = frames.popLast()
    switch statement {
    case .plain(let execute): return try execute(scope)
    case .yield(let value, isDelegating: false):
      guard saved == nil else { return try receive() }
      yielded = try value?(scope) ?? .undefined
      return suspend(Frame())
    case .yield(let value, isDelegating: true):
      if let iterator = saved?.iterator { return try delegate(to: iterator) }
      let iterator = try realm.iterator(of: try value?(scope) ?? .undefined)
      request = (.next, .undefined)
      return try delegate(to: iterator)
    case .sequence(let parts): return try run(parts[(saved?.position ?? 0)...], scope)
    case .choice(let choose, let parts, let fallsThrough):
      let start = if let saved { saved.position } else { try choose(scope) }
      return try run(parts[start...].prefix(fallsThrough ? parts.count : 1), scope)
    case .scoped(let layout, let body):
      let inner = saved?.scope ?? Scope(count: layout.count, parent: scope, realm: realm)
      guard let end = try run(body, inner) else { return suspend(Frame(scope: inner)) }
      return end
    case .loop(let loop): return try run(loop, saved?.scope ?? scope, isResuming: saved != nil)
    case .each(let start, let body, let labels):
      let iterator = if let iterator = saved?.iterator { iterator } else { try start(scope) }
      return try run(body, over: iterator, labels, scope, isResuming: saved != nil)
    case .trying(let body, let handler, let finally):
      return try run([body, handler, finally], from: saved ?? Frame(), scope)
    case .breakable(let label, let body):
      guard let end = try run(body, scope) else { return suspend(Frame()) }
      if case .breaking(label) = end { return .normal }
      return end
    }
  }

  /// Resumes after a `yield` according to the caller's request.
  private func receive() throws(ScriptError) -> Completion {
    if request.kind == .raise { throw realm.throwing(request.value) }
    realm.returned = request.value
    return request.kind == .finish ? .returning : .normal
  }

  private func delegate(to iterator: ScriptIterator) throws(ScriptError) -> Completion? {
    if let inner = iterator.generator {
      let (value, isDone) = try inner.resume(request.kind, request.value)
      if isDone {
        request = (request.kind == .finish ? .finish : .next, value)
        return try receive()
      }
      yielded = value
    } else {
      if request.kind == .next { request.value = .undefined } else { try iterator.close?() }
      guard request.kind == .next, let value = try iterator.next() else { return try receive() }
      yielded = value
    }
    return suspend(Frame(iterator: iterator))
  }

  private func run(_ parts: ArraySlice<Resumable>, _ scope: Scope) throws(ScriptError)
    -> Completion?
  {
    for position in parts.indices {
      guard let end = try run(parts[position], scope) else {
        return suspend(Frame(position: position))
      }
      guard case .normal = end else { return end }
    }
    return .normal
  }

  private func run(_ loop: Resumable.Loop, _ first: Scope, isResuming: Bool) throws(ScriptError)
    -> Completion?
  {
    var scope = first
    if !isResuming, !loop.startsWithBody, try !loop.test(scope) { return .normal }
    repeat {
      try realm.step()
      guard let end = try run(loop.body, scope) else { return suspend(Frame(scope: scope)) }
      let turn = Compiler.action(after: end, loop.labels)
      guard turn == .iterate else { return turn == .exit ? .normal : end }
      if loop.copiesScope { scope = scope.copy() }
      _ = try loop.step?(scope)
    } while try loop.test(scope)
    return .normal
  }

  private func run(
    _ body: Resumable, over iterator: ScriptIterator, _ labels: [Int], _ scope: Scope,
    isResuming: Bool
  ) throws(ScriptError) -> Completion? {
    var hasValue = isResuming
    while true {
      try realm.step()
      if !hasValue {
        guard let value = try iterator.next() else { return .normal }
        realm.returned = value
      }
      hasValue = false
      let end = try realm.closing(iterator) { () throws(ScriptError) in try run(body, scope) }
      guard let end else { return suspend(Frame(iterator: iterator)) }
      let turn = Compiler.action(after: end, labels)
      if turn == .iterate { continue }
      try realm.close(iterator)
      return turn == .exit ? .normal : end
    }
  }

  /// Runs the block, the handler and the `finally` block of a `try`, as far as each applies.
  private func run(_ parts: [Resumable?], from start: Frame, _ scope: Scope) throws(ScriptError)
    -> Completion?
  {
    var frame = start
    for position in start.position..<3 {
      // A pending `end` of nil represents an exception.
      guard let part = parts[position], position != 1 || frame.pending.end == nil else { continue }
      frame.position = position
      if frames.isEmpty { realm.returned = frame.pending.value }
      do throws(ScriptError) {
        guard let end = try run(part, scope) else { return suspend(frame) }
        if position == 2, case .normal = end { break }
        frame.pending = (end, realm.returned)
      } catch {
        guard case .thrown = error else { throw error }
        frame.pending = (nil, realm.thrown)
      }
    }
    guard let end = frame.pending.end else { throw realm.throwing(frame.pending.value) }
    realm.returned = frame.pending.value
    return end
  }
}
