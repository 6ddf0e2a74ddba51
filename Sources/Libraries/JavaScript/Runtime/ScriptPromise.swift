/// A JavaScript promise. Everything that can settle it has run by the end of the statement.
public final class ScriptPromise {
  enum State {
    case pending
    case fulfilled(ScriptValue)
    case rejected(ScriptValue)
  }

  typealias Reaction = (State) throws(ScriptError) -> Void

  fileprivate(set) var state = State.pending
  fileprivate var reactions: [Reaction] = []
  /// Whether the promise has a handler or has been awaited, so that its rejection counts as
  /// handled.
  fileprivate(set) var isHandled = false

  /// The promises that its reactions hold.
  fileprivate var dependents: [ScriptPromise] = []

  /// Frees a chain of pending promises without recursion.
  deinit {
    guard !dependents.isEmpty else { return }
    var rest = dependents
    (reactions, dependents) = ([], [])
    while var next = rest.popLast() {
      guard isKnownUniquelyReferenced(&next) else { continue }
      rest += next.dependents
      (next.reactions, next.dependents) = ([], [])
    }
  }

  func takeAll() -> [ScriptValue] {
    defer { state = .pending }
    switch state {
    case .pending: return []
    case .fulfilled(let value), .rejected(let value): return [value]
    }
  }
}

/// A microtask, which is deferred until the end of the statement.
enum Job {
  case react(ScriptPromise.Reaction, ScriptPromise.State)
  case call(ScriptValue)

  func run(in realm: Realm) throws(ScriptError) {
    switch self {
    case .react(let reaction, let state): try reaction(state)
    case .call(let function): _ = try realm.call(function, this: .undefined, [])
    }
  }
}

extension Realm {
  func newPromise() -> (object: ScriptObject, promise: ScriptPromise) {
    let promise = ScriptPromise()
    return (object(.promise(promise), .promise), promise)
  }

  /// Implements `Promise.resolve`: wraps a value in a promise, unless it is one already.
  func resolvedPromise(_ value: ScriptValue) throws(ScriptError) -> ScriptObject {
    if case .object(let object) = value, case .promise = object.content { return object }
    let (object, promise) = newPromise()
    try resolve(promise, value)
    return object
  }

  func rejectedPromise(_ reason: ScriptValue) -> ScriptObject {
    let (object, promise) = newPromise()
    settle(promise, .rejected(reason))
    return object
  }

  /// Resolves a promise with a value, adopting the state of another promise or thenable.
  func resolve(_ promise: ScriptPromise, _ value: ScriptValue) throws(ScriptError) {
    guard case .pending = promise.state else { return }
    guard case .object(let object) = value else { return settle(promise, .fulfilled(value)) }
    if case .promise(let inner) = object.content {
      return observe(inner, for: promise) { [unowned self] state in settle(promise, state) }
    }
    guard case .plain = object.content, case .object(let then) = try get(object, "then"),
      then.isCallable
    else { return settle(promise, .fulfilled(value)) }
    let (fulfil, reject) = resolvingFunctions(of: promise)
    _ = try call(.object(then), this: value, [fulfil, reject])
  }

  func settle(_ promise: ScriptPromise, _ state: ScriptPromise.State) {
    guard case .pending = promise.state else { return }
    promise.state = state
    let reactions = promise.reactions
    (promise.reactions, promise.dependents) = ([], [])
    for reaction in reactions { jobs.append(.react(reaction, state)) }
    if case .rejected(let reason) = state, !promise.isHandled {
      rejections.append((promise, reason))
    }
  }

  /// The `resolve` and `reject` functions that are passed to a promise's executor.
  func resolvingFunctions(of promise: ScriptPromise) -> (fulfil: ScriptValue, reject: ScriptValue) {
    let fulfil = function("resolve", 1) { call throws(ScriptError) in
      try call.realm.resolve(promise, call[0])
      return .undefined
    }
    let reject = function("reject", 1) { call in
      call.realm.settle(promise, .rejected(call[0]))
      return .undefined
    }
    return (.object(fulfil), .object(reject))
  }

  /// Registers a reaction, which is queued as a microtask once the promise is settled.
  /// - Parameter dependent: the promise that the reaction settles.
  func observe(
    _ promise: ScriptPromise, for dependent: ScriptPromise? = nil,
    _ reaction: @escaping ScriptPromise.Reaction
  ) {
    promise.isHandled = true
    if case .pending = promise.state {
      promise.reactions.append(reaction)
      if let dependent { promise.dependents.append(dependent) }
    } else {
      jobs.append(.react(reaction, promise.state))
    }
  }

  /// Drains the microtask queue.
  func runJobs() throws(ScriptError) {
    while jobsDone < jobs.count {
      let job = jobs[jobsDone]
      jobsDone += 1
      // Finished jobs stay in the list until it is drained, so charge for their memory.
      try charge(bytes: 256)
      try step()
      try job.run(in: self)
    }
    dropJobs()
  }

  func dropJobs() { (jobs, jobsDone) = ([], 0) }

  /// Implements `await`: returns a promise's value, or throws its rejection reason.
  public func settled(_ value: ScriptValue) throws(ScriptError) -> ScriptValue {
    guard case .object(let object) = value, case .promise(let promise) = object.content else {
      return value
    }
    promise.isHandled = true
    if case .pending = promise.state { try runJobs() }
    switch promise.state {
    case .fulfilled(let value): return value
    case .rejected(let reason): throw throwing(reason)
    case .pending:
      throw unsupported(
        "this promise is never settled: scripts run synchronously")
    }
  }

  /// The reason of the first unhandled rejection, checked at the end of a statement.
  func takeRejection() -> ScriptValue? {
    defer { rejections = [] }
    return rejections.first { !$0.promise.isHandled }?.reason
  }
}
