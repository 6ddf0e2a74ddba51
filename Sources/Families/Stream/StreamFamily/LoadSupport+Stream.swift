import StreamEngine
import Experiments
import Topologies

extension LoadSupport {
  static var kafka: LoadSupport {
    var check = LoadCheck(.log, column: 4, listing: "consume load_items from=beginning")
    check.partitionCount = 3
    var support = LoadSupport(
      setup: ["topic create load_items partitions=3 if-not-exists"],
      write: "produce load_items key=:key :n",
      read: "consume load_items partition=:partition from=PT1S max=1", check: check)
    support.settings = streamSettings
    return support
  }
}
