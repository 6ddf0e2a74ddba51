import EngineAPI
import QueueEngine
import Workbench

/// How `\view requests` reads AMQP methods and management requests. It shows no bodies or logins.
package var amqpMonitoring: MonitorSupport {
  var support = MonitorSupport()
  support.describe = { request, text in
    let (summary, method) = (request.summary, (request as? QueueRequest)?.method)
    let isSetup = [.connectionOpen, .connectionClose, .channelOpen, .channelClose].contains(method)
    text += summary.operation.utf8
    var names = text
    for target in summary.targets where !isSetup {
      text += ((method == nil ? "/" : " ") + target).utf8
      // Generated queue names and consumer tags differ for each client.
      if !target.hasPrefix("amq.gen"), !target.contains("ctag") { names += (" " + target).utf8 }
    }
    var shape = RequestShape(names)
    if isSetup { shape.kind = .protocolStep }
    shape.isExplainable = method != nil && !isSetup
    return shape
  }
  support.result = { request, outcome, shape in
    guard let method = (request as? QueueRequest)?.method else {
      let status = ManagementResponse(outcome).status
      return status < 400
        ? .status("\(status)") : .failure(code: "\(status)", "HTTP status \(status)")
    }
    let record = if case .records(let records) = outcome { records.first } else { Record?.none }
    if record?[field: "confirm"] == .text("nack") {
      return .failure(code: "nack", "the broker did not accept the message")
    }
    guard method == .get else { return .ok }
    if let record, record[field: "empty"] == nil { return .count(1, noun: "message") }
    shape.kind = .background
    return .status("empty")
  }
  support.values = { request in
    guard let request = request as? QueueRequest else { return nil }
    switch request.method {
    case .publish: return ValueExcerpt.quoted(request.body)
    case .ack, .nack, .reject: return request.deliveryTag.map { "\($0)" }
    default: return nil
    }
  }
  support.resultValues = { _, outcome in
    guard case .records(let records) = outcome else { return nil }
    switch records.first?[field: "body"] {
    case .text(let text)?: return ValueExcerpt.quoted(text.utf8)
    case .bytes(let bytes, _)?: return ValueExcerpt.quoted(bytes)
    default: return nil
    }
  }
  return support
}
