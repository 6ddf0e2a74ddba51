import EngineAPI

/// Lets a protocol client wait without blocking the process.
///
///     owner   start ─┐          ┌─► … step ─┐          ┌─► … step ─┐
///     client         └─► reads ─┘           └─► polls ─┘           └─► has its response
///
/// The clients are written as blocking code. A task is their ``Network``, and runs them on a fiber
/// that stops wherever they would wait. Outside ``start(_:)`` and ``step()``, they block, and the
/// budget's background work runs in the meantime.
final class BackgroundTask: Network {
  private let base: any Network
  private let budget: StatementBudget
  private let fiber: Fiber
  private(set) var isRunning = false
  private var (isInside, isCanceled) = (false, false)

  init(over base: any Network, _ budget: StatementBudget, callDepthMax: Int) {
    (self.base, self.budget) = (base, budget)
    fiber = FiberGroup(callDepthMax: callDepthMax).makeFiber()
  }

  /// Runs work until it ends or has to wait.
  func start(_ work: @escaping () -> Void) {
    assert(!isRunning, "a task runs one piece of work at a time")
    (isRunning, isInside) = (true, true)
    let hasStack = fiber.startOnOwnStack { [self] in
      work()
      isRunning = false
    }
    isInside = false
    guard !hasStack else { return }
    work()
    isRunning = false
  }

  /// Continues the work if its wait is over.
  func step() {
    guard isRunning, !isInside else { return }
    isInside = true
    fiber.resume()
    isInside = false
  }

  /// Ends the work, whose connections then count as lost.
  func cancel() {
    isCanceled = true
    while isRunning, !isInside { step() }
    isCanceled = false
  }

  /// Gives up the rest of this turn.
  func wait() throws(EngineError) {
    if !isCanceled { fiber.pause() }
    if isCanceled { throw .connection("the request was canceled") }
  }

  /// - Returns: whether the background work needs another turn soon.
  private func runOthers() -> Bool { budget.backgroundWork?.step() == true }

  func open(_ host: String, port: Int, timeoutMilliseconds limit: Int) throws(EngineError)
    -> any Link
  {
    guard isInside || runOthers() else {
      return TaskLink(try base.open(host, port: port, timeoutMilliseconds: limit), of: self)
    }
    if isCanceled { try wait() }
    let opened = base.beginOpening(host, port: port, timeoutMilliseconds: limit)
    // A cancel request is sent after Ctrl-C, and must get its connection.
    let wasInterrupted = budget.interrupt.isSet
    while true {
      if let link = try opened() { return TaskLink(link, of: self) }
      guard isInside || wasInterrupted || !budget.interrupt.isSet else { throw .interrupted() }
      if isInside { try wait() } else { sleep(milliseconds: 1) }
    }
  }

  func sleep(milliseconds: Int) {
    let end = nowMilliseconds + Int64(milliseconds)
    guard isInside else {
      while nowMilliseconds < end, runOthers() { base.sleep(milliseconds: 1) }
      if nowMilliseconds < end { base.sleep(milliseconds: Int(end - nowMilliseconds)) }
      return
    }
    while nowMilliseconds < end, !isCanceled { fiber.pause() }
    // A retry loop ends only as time passes.
    if isCanceled { base.sleep(milliseconds: 1) }
  }

  func variable(_ name: String) -> String? { base.variable(name) }
  func nonce() -> String { base.nonce() }
  func file(at path: String) -> ClientFile? { base.file(at: path) }
  var nowMilliseconds: Int64 { base.nowMilliseconds }

  private final class TaskLink: Link {
    private let link: any Link
    private let task: BackgroundTask

    init(_ link: any Link, of task: BackgroundTask) { (self.link, self.task) = (link, task) }

    func send(_ bytes: [UInt8]) throws(EngineError) { try link.send(bytes) }

    func receive(waitingMilliseconds limit: Int) throws(EngineError) -> [UInt8] {
      guard task.isInside else { return try block(forMilliseconds: limit) }
      let end = task.nowMilliseconds + Int64(limit)
      while true {
        let bytes = try link.receive(waitingMilliseconds: 0)
        guard bytes.isEmpty, task.nowMilliseconds < end else { return bytes }
        try task.wait()
      }
    }

    private func block(forMilliseconds limit: Int) throws(EngineError) -> [UInt8] {
      var left = limit
      while left > 1, task.runOthers() {
        let start = task.nowMilliseconds
        let bytes = try link.receive(waitingMilliseconds: 1)
        guard bytes.isEmpty else { return bytes }
        left -= max(1, Int(task.nowMilliseconds - start))
      }
      return try link.receive(waitingMilliseconds: max(0, left))
    }
  }
}
