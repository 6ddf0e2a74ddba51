import ConsistencyCheckers
import EngineAPI
import Simulation

/// One linearizable register. Every written value is new, so a read identifies its write.
struct RegisterWorkload: LabWorkload {
  /// The checker's time is exponential in the number of writes with an unknown outcome.
  private static let openWriteCountMax = 10

  let hasCAS: Bool
  let needsQuorum = true

  var settingNames: [String] { Self.networkSettingNames + (hasCAS ? ["down"] : ["down", "reads"]) }
  var scheduleCount: Int { hasCAS ? 500 : 750 }
  var name: String { hasCAS ? "cas" : "register" }

  func request(in run: LabRun, at node: Int, isWrite: Bool, choice: Int) {
    let writes = run.operations.filter { $0.request.name != "read" }
    guard isWrite, writes.count(where: { $0.outcome == nil }) < Self.openWriteCountMax else {
      run.submit(.init("read"), to: node)
      return
    }
    let applied = writes.filter { $0.result != nil && $0.result != false }
    let old = applied.suffix(choice % 9 == 1 ? 2 : 1).first?.request.arguments.last?.value
    let value = JSON.int(run.nextValue())
    if hasCAS, choice % 3 == 1, let old {
      run.submit(.init("cas", ["from": old, "to": value]), to: node)
    } else {
      run.submit(.init("write", ["value": value]), to: node)
    }
  }

  func check(_ run: LabRun) throws(LabViolation) {
    var rows: [JSON] = []
    for operation in run.operations where !operation.hasFailed {
      let (request, result) = (operation.request, operation.result)
      if request.name == "read", let result, result != .null, !result.isInteger {
        throw .wrongType(of: operation, expected: "an integer or null")
      }
      if request.name == "cas", let result, result != true, result != false {
        throw .wrongType(of: operation, expected: "true or false")
      }
      rows.append([
        .int(operation.index), .string(request.name), .null,
        request.name == "cas" ? [request["from"], request["to"]] : request["value"],
        result.map { request.name == "write" ? .null : $0 } ?? "?", .int(operation.call.order),
        operation.end.map { .int($0.order) } ?? .null,
      ])
    }
    guard run.settings.isLinearizable else { return try checkRegularity(run) }
    let witness: Witness?
    do throws(EngineError) {
      witness = try Witness(of: ["model": "cas-register", "ops": .array(rows)])
    } catch { throw LabViolation("invalid history", error.message) }
    guard let witness else { return }
    throw violation(
      witness.entries.filter(\.isMarked).compactMap { entry in
        run.operations.first { $0.call.order == entry.start }
      }, in: run)
  }

  private func checkRegularity(_ run: LabRun) throws(LabViolation) {
    let operations = run.operations.filter {
      $0.result != nil || $0.request.name == "write" && !$0.hasFailed
    }
    var history = RegisterHistory()
    for operation in operations {
      history.append(
        operation.request["value"].integer.map { .write($0) }
          ?? .read(found: operation.result?.integer),
        by: operation.index, on: 0, call: operation.call.order, end: operation.end?.order)
    }
    if let (read, missed) = history.staleRead {
      throw violation([operations[missed], operations[read]], in: run)
    }
    if let read = history.unwrittenRead { throw violation([operations[read]], in: run) }
  }

  /// - Parameter cited: the operations that contradict each other. The last one completed last.
  private func violation(_ cited: [LabOperation], in run: LabRun) -> LabViolation {
    let name = run.settings.isLinearizable ? "not linearizable" : "not regular"
    guard let last = cited.last else { return LabViolation(name, "") }
    let seen = last.result == true ? last.request["from"] : last.result ?? .null
    let source = run.operations.first { $0.request.arguments.last?.value == seen }
    if let source, source.hasFailed {
      return LabViolation(
        name, "\(source.story), so it must have no effect. But \(last.story).", [source, last])
    }
    if source == nil, seen.isInteger {
      return LabViolation(name, "\(last.story), which no client had written.", [last])
    }
    let earlier = cited.dropLast().last { $0.end?.order ?? .max < last.call.order }
    let context = earlier.map {
      ", although it began after \($0.text) had "
        + ($0.request.name == "write" ? "been acknowledged" : $0.outcomeText)
    }
    var reason = "No order of the operations that respects real time gives these results."
    if let source, let earlier, source.end?.order ?? .max < earlier.call.order {
      reason = "\(source.request.text) had completed before both began, so its value was outdated."
    }
    return LabViolation(name, "\(last.story)\(context ?? ""). \(reason)", cited)
  }

  /// Every node must respond. A node may refuse with `fail`, if another one accepts.
  func finalProblem(in run: LabRun, isLastChance: Bool) throws(LabViolation) -> LabViolation? {
    func problem(_ operation: LabOperation) -> LabViolation {
      let others = operation.hasFailed ? ", and so did the request at every other node" : ""
      return LabViolation(
        "no progress",
        "\(run.afterRecovery), \(operation.story)\(others). New operations must succeed by then"
          + (run.settings.stopsOneNode ? ", even though one node is down." : "."), [operation])
    }
    let timeout = isLastChance ? 5 * Ticks.second : Ticks.second / 4
    let writes =
      run.schedule.seed % 3 > 0 ? [] : hasCAS ? ["write", "cas", "read"] : ["write", "read"]
    for name in ["read"] + writes {
      var (asked, old) = ([LabOperation](), JSON.int(run.lastValue))
      let nodes = run.roles.filter(run.runningNodes.contains)
      for node in nodes where name == "read" || asked.last?.result == nil {
        let new = JSON.int(name == "read" ? 0 : run.nextValue())
        let request = LabOperation.Request(
          name, name == "read" ? [:] : name == "cas" ? ["from": old, "to": new] : ["value": new])
        let operation = try run.ask(request, at: node, timeout: timeout, isProbe: name == "read")
        guard operation.outcome != nil else { return problem(operation) }
        asked.append(operation)
      }
      if let first = asked.first, asked.allSatisfy(\.hasFailed) { return problem(first) }
    }
    return nil
  }
}
