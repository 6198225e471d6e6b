//! The parts of a report on two templates are consistent. `npm run check -- fuzz cloudformation` tries more inputs.

use crate::core_tests::support::whole_report::fault;
use whyreplace::schema::Options;
use whyreplace::{Comparison, TemplateContext};

const SCHEMAS: &str = "AWS::SQS::Queue|QueueName||QueueName|";

fn template(name: &str) -> Vec<u8> {
    let queue = r#""Type": "AWS::SQS::Queue", "Metadata": {"aws:cdk:path": "Shop/Jobs/Resource"}"#;
    format!(r#"{{"Resources": {{"Jobs1A2B": {{{queue}, "Properties": {{"QueueName": {name}}}}}}}}}"#)
        .into_bytes()
}

#[test]
fn a_construct_that_is_only_written_differently_is_unchanged_and_keeps_its_name() {
    let templates = [r#""jobs""#, r#"{"Fn::Join": ["", ["jo", "bs"]]}"#].map(template);
    let comparison = Comparison::review_templates(
        templates,
        TemplateContext::default(),
        SCHEMAS,
        None,
        Options::default(),
    );

    let queue = &comparison.report().resources[0];
    assert!(comparison.is_unchanged(queue.id));
    assert_eq!(queue.construct_name.as_deref(), Some("Jobs"));
    assert_eq!(fault(&comparison, ""), None);
}
