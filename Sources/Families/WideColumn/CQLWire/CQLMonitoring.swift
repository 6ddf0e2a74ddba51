import EngineAPI
import WideColumnEngine
import Workbench

/// How `\view requests` reads CQL requests and results.
package var cqlMonitoring: MonitorSupport {
  var support = MonitorSupport(queryPrefixes: ["select"])
  support.describe = { request, text in
    guard let request = request as? CQLRequest else { return RequestShape(text) }
    let statement = request.kind == .registration ? Array("REGISTER".utf8) : request.text
    text += statement.prefix(MonitorSupport.textSizeBytesMax)
    var shape = RequestShape(statement)
    if request.kind == .preparation || request.kind == .registration {
      (shape.kind, shape.isExplainable) = (.protocolStep, false)
    } else if request.isSelect, readsSystemTable(text) {
      shape.kind = .background
    }
    return shape
  }
  support.result = { _, outcome, _ in
    guard case .reply(.array(let parts)) = outcome, case .bulk(let rows)? = parts.first else {
      return .ok
    }
    return .count(rows.count, noun: "byte")
  }
  support.values = { request in
    guard let values = (request as? CQLRequest)?.valueTexts, !values.isEmpty else { return nil }
    return "[\(values.joined(separator: ", "))]"
  }
  support.resultValues = { _, outcome in
    guard case .reply(.array(let parts)) = outcome, case .bulk(let body)? = parts.first,
      let (rows, count) = try? CQLRequest.firstRows(ofResult: body)
    else { return nil }
    return ValueExcerpt.text(ofRows: rows, count: count)
  }
  support.largeScan = { why in
    let count = MonitorSupport.count(why["rowCount"])
    let partitionCount = MonitorSupport.count(why["partitionCount"])
    guard count >= MonitorSupport.largeScanRowCount, partitionCount > 1 else { return nil }
    return "\(count) rows in \(partitionCount) partitions"
  }
  return support
}

/// Drivers discover nodes and schemas in these keyspaces.
private func readsSystemTable(_ text: [UInt8]) -> Bool {
  text.indices.contains { index in
    text[index] == 0x20 && text[index...].starts(with: " system".utf8)
      && [".", "_schema.", "_virtual_schema."].contains {
        text[(index + 7)...].starts(with: $0.utf8)
      }
  }
}
