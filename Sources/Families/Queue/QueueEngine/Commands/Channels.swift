import Core

extension CommandTable {
  /// What a channel promises, and where a connection leads to.
  static let channelCommands: [Command] = [
    Command(name: "confirm.select", words: [], options: [.noWait]) { (call) throws(EngineError) in
      guard call.channel.transaction == nil else {
        throw .precondition("cannot switch from tx to confirm mode")
      }
      call.channel.isConfirming = true
      call.broker.changeCount += 1
      return .tag("confirm.select-ok", notices: [])
    },
    Command(name: "tx.select", words: []) { (call) throws(EngineError) in
      guard !call.channel.isConfirming else {
        throw .precondition("cannot switch from confirm to tx mode")
      }
      if call.channel.transaction == nil { call.channel.transaction = Transaction() }
      call.broker.changeCount += 1
      return .tag("tx.select-ok", notices: [])
    },
    Command(name: "tx.commit", words: []) { (call) throws(EngineError) in
      try call.broker.commit(call.channel)
      return .tag("tx.commit-ok", notices: [])
    },
    Command(name: "tx.rollback", words: []) { (call) throws(EngineError) in
      guard let transaction = call.channel.transaction else {
        throw .precondition("channel is not transactional")
      }
      call.channel.unacked.putBack(transaction.verdicts.flatMap(\.deliveries))
      call.channel.transaction = Transaction()
      call.broker.changeCount += 1
      return .tag("tx.rollback-ok", notices: [])
    },
    Command(name: "channel.open", words: []) { (_) throws(EngineError) in
      .tag("channel.open-ok", notices: [])
    },
    Command(name: "channel.close", words: []) { (call) throws(EngineError) in
      try call.broker.close(call.channel)
      return .tag("channel.close-ok", notices: [])
    },
    Command(
      name: "connection.open", words: [],
      options: [
        .text("vhost", "the virtual host; / if left out"),
        .text("user", "who connects; guest if left out"), .text("password", "of that user"),
      ]
    ) { (call) throws(EngineError) in
      let user = call.text("user") ?? User.guestName
      guard let known = call.broker.users[user],
        Password.isRight(call.text("password") ?? user, for: known.passwordHash)
      else { throw Broker.loginRefused }
      try call.broker.connect(
        call.connection.name, user: user, host: call.text("vhost") ?? VirtualHost.defaultName)
      call.broker.changeCount += 1
      return .tag("connection.open-ok", notices: [])
    },
    Command(name: "connection.close", words: []) { (call) throws(EngineError) in
      try call.broker.close(call.connection)
      return .tag("connection.close-ok", notices: [])
    },
    Command(name: "journal.sync", words: [.mode], optionalCount: 1) { (call) throws(EngineError) in
      let wal = call.broker.wal
      if call.wordCount > 0 {
        guard let policy = BrokerWAL.SyncPolicy(rawValue: call.word(0)) else {
          let known = BrokerWAL.SyncPolicy.allCases.map(\.rawValue).joined(separator: ", ")
          throw .usage("journal.sync is one of \(known)")
        }
        wal.syncPolicy = policy
        wal.define(.setting("sync", policy.rawValue))
        call.broker.changeCount += 1
      }
      return .tag("sync=\(wal.syncPolicy.rawValue)", notices: [])
    },
  ]
}

extension Broker {
  /// Does what a transaction has put off: first its messages, then what it said of others.
  func commit(_ channel: Channel) throws(EngineError) {
    guard let transaction = channel.transaction else {
      throw .precondition("channel is not transactional")
    }
    channel.transaction = Transaction()
    changeCount += 1
    var isAccepted = true
    for publication in transaction.publications {
      let host = channel.connection.host
      if try !deliver(publication.message, by: publication.route, in: host) { isAccepted = false }
      if publication.isMandatory, publication.route.isEmpty {
        giveBack(publication.message, to: channel)
      }
    }
    for (verdict, deliveries) in transaction.verdicts {
      try settle(deliveries, as: verdict, on: channel)
    }
    wal.promise()
    if !isAccepted { throw .precondition("partial tx completion") }
  }
}
