//! Which types hold data, and what guards it. `facts` is the schema of the tables in `data/impact/`.

mod catalog;
mod cloud_control;
mod facts;
mod spelling;

pub use catalog::{ResourceType, data_of_type};
pub use facts::{
    Category, Disposal, GUARDS, Guard, LossTrigger, LossyUpdate, MigrationStep, NameReuse, SettingTest,
    StepCondition, TYPES,
};
pub use spelling::{is_same_name, name_hash};
