import Experiments
import Topologies

extension LoadSupport {
  static var mongoDB: LoadSupport {
    LoadSupport(
      setup: ["db.createCollection('load_items')"],
      write: "db.load_items.updateOne({_id: :key}, {$set: {n: :n}}, {upsert: true})",
      read: "db.load_items.findOne({_id: :key})", check: LoadCheck(.registers, field: "n"))
  }
}
