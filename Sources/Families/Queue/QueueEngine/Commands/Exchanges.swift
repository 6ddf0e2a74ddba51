import Core

extension CommandTable {
  /// Exchanges and their bindings.
  static let exchangeCommands: [Command] = [
    Command(
      name: "exchange.declare", words: [.exchange],
      options: [
        .text("type", "direct, fanout, topic, headers or x-delayed-message"),
        .flag("durable", "is there after a restart"),
        .flag("auto_delete", "goes with its last binding"),
        .flag("internal", "only other exchanges may publish to it"),
        .flag("passive", "only look whether it is there"), .arguments, .noWait,
      ], takesArguments: true
    ) { (call) throws(EngineError) in
      let name = call.word(0)
      if try call.flag("passive") == true {
        try Broker.refuseDefault(name)
        _ = try call.host.exchange(name)
      } else {
        try call.broker.declare(
          ExchangePlan(
            name: name, type: call.text("type") ?? "direct",
            isDurable: try call.flag("durable") ?? false,
            isAutoDelete: try call.flag("auto_delete") ?? false,
            isInternal: try call.flag("internal") ?? false, arguments: try call.arguments()),
          by: call.connection)
      }
      return .tag("exchange.declare-ok", notices: [])
    },
    Command(
      name: "exchange.delete", words: [.exchange],
      options: [.flag("if_unused", "only if nothing is bound to it"), .noWait]
    ) { (call) throws(EngineError) in
      try call.broker.deleteExchange(
        call.word(0), ifUnused: try call.flag("if_unused") ?? false, by: call.connection)
      return .tag("exchange.delete-ok", notices: [])
    },
    Command(
      name: "exchange.bind", words: [.destination, .source],
      options: [.routingKey, .arguments, .noWait], takesArguments: true
    ) { (call) throws(EngineError) in
      try call.broker.bind(try exchangeBinding(call), by: call.connection)
      return .tag("exchange.bind-ok", notices: [])
    },
    Command(
      name: "exchange.unbind", words: [.destination, .source],
      options: [.routingKey, .arguments, .noWait], takesArguments: true
    ) { (call) throws(EngineError) in
      try call.broker.unbind(try exchangeBinding(call), by: call.connection)
      return .tag("exchange.unbind-ok", notices: [])
    },
  ]

  private static func exchangeBinding(_ call: Call) throws(EngineError) -> BindingPlan {
    BindingPlan(
      source: call.word(1), destination: call.word(0), isQueue: false,
      routingKey: call.text("routing_key") ?? "", arguments: try call.arguments())
  }
}
