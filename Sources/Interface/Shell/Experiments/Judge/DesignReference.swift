import Experiments
import EngineAPI
import EngineHost
import Workbench

/// A workload's reference implementation, which runs each call once, alone and without faults.
struct DesignReference {
  private(set) var clients: DesignClients
  private let family: Int

  init(_ workload: DesignWorkload, like original: Workbench, seed: UInt64) throws(EngineError) {
    family = try original.families.requireIndex(named: workload.family)
    let empty = Workbench(
      families: original.families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: original.budget, options: .init(seed: seed))
    clients = try DesignClients(empty, families: [])
    for text in workload.setup { _ = try run(text, []) }
  }

  func copied() throws(EngineError) -> DesignReference {
    var copy = self
    copy.clients = try clients.copied()
    return copy
  }

  func result(of request: DesignRequest) throws(EngineError) -> [String] {
    request.result(of: try run(request.operation.reference, request.arguments))
  }

  /// One request for each row of the query.
  func requests(_ calls: DesignWorkload.Calls) throws(EngineError) -> [DesignRequest] {
    let result = RecordedResult { () throws(EngineError) in
      try clients.execute(calls.query, in: try clients.session(family))
    }
    if clients.workbench.interrupt.isSet { throw .interrupted() }
    guard case .rows(let source)? = result.makeOutcome?(), case .multiset(let rows) = result.value,
      !rows.isEmpty, rows.allSatisfy({ $0.scalars.count == source.columns.count })
    else {
      throw .usage(
        "a workload query must return rows without nulls: \(calls.query)",
        hint: result.failure?.message)
    }
    return rows.map { row in
      DesignRequest(
        operation: calls.operation,
        arguments: zip(source.columns, row.scalars).map { ($0.name, $1) })
    }
  }

  private func run(_ text: String, _ arguments: OperationCall.Arguments) throws(EngineError)
    -> OperationCall
  {
    let call = OperationCall([.init(condition: .then, family: family, text: text)], arguments)
    try clients.run(call)
    if let failure = call.failure {
      throw .usage("the workload's reference failed: \(failure)", hint: text)
    }
    return call
  }
}

/// An operation with its arguments.
struct DesignRequest {
  let operation: DesignWorkload.Operation
  let arguments: OperationCall.Arguments

  var name: String {
    let list = arguments.map { "\($0.name)=\(Self.shortened($0.value))" }
    return "\(operation.name)(\(list.joined(separator: ", ")))"
  }

  func call(in operations: [String: [OperationStep]]) -> OperationCall {
    OperationCall(operations[operation.name] ?? [], arguments)
  }

  func result(of call: OperationCall) -> [String] {
    switch operation.kind {
    case .write: []
    case .decision: [call.isYes ? "yes" : "no"]
    case .list: call.values
    case .set: call.values.sorted()
    }
  }

  /// How a call has failed, or differs from the reference; nil if it is correct.
  func fault(of call: OperationCall, expecting expected: [String]) -> String? {
    if let failure = call.failure { return "\(name) failed: \(failure)" }
    let found = result(of: call)
    guard found != expected else { return nil }
    return "\(name) returned \(Self.excerpt(found)) instead of \(Self.excerpt(expected))"
  }

  private static func excerpt(_ values: [String]) -> String {
    let text = values.prefix(8).map(shortened).joined(separator: ", ")
    let rest = values.count > 8 ? ", and \(values.count - 8) more" : ""
    return values.isEmpty ? "nothing" : values.count == 1 ? text : "[\(text)\(rest)]"
  }

  private static func shortened(_ value: String) -> String {
    value.count > 28 ? "\(value.prefix(18))…\(value.suffix(6))" : value
  }
}
