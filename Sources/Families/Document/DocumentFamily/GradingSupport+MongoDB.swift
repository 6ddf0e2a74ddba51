import EngineAPI
import Workbench

extension GradingSupport {
  static var mongoDB: GradingSupport {
    var support = GradingSupport()
    support.namesQuery = "db.getCollectionNames()"
    support.tables = { names in
      names.map { name in
        let collection = "db.getCollection(\(JSON.string(name).serialized()))"
        return Table(name: name, title: name, query: "\(collection).find()") {
          let chosen = "\(collection).find().skip(\($0.lowerBound)).limit(\($0.count)).toArray()"
          return "\(collection).deleteMany({_id: {$in: \(chosen).map(found => found._id)}})"
        }
      }
    }
    return support
  }
}
